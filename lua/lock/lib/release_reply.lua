-- Names for the special values of token, is_repeat and exits in a reply of lock.release. Its header describes the reply.
local ReleaseReply = {}

ReleaseReply.no_token = 0
ReleaseReply.first_call, ReleaseReply.repeated = 0, 1
ReleaseReply.no_exit, ReleaseReply.one_exit = 0, 1

return ReleaseReply
