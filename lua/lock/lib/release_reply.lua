-- Names for the values in a reply of lock.release, which is OK, token, is_repeat, exits, and the endings.
local ReleaseReply = {}

ReleaseReply.no_token = 0
ReleaseReply.first_call, ReleaseReply.repeated = 0, 1
ReleaseReply.no_exit, ReleaseReply.one_exit = 0, 1

return ReleaseReply
