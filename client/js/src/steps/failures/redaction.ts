/** Recognizes the parts of an error that may be secrets, by their names and their form. */

export const SECRET_NAME = /token|secret|passw|key|auth|header|cookie|credential|signature|session|dsn/i;
/** The fields that describe a request. Its texts may be secrets under any name. */
export const REQUEST_NAME =
  /ur[il]$|href|body|config|request|options|param|^arg|args$|argv|argument|sql|query|command|cmd|input|stdout|stderr/i;
/** Lists of these names hold raw data, such as all that a command has printed, or the values of a statement. */
export const RAW_LIST_NAME = /output|stdio|^all$|data|payload|value|binding|replacement|^env|^raw/i;
/** The only texts that are kept of the objects in an error, such as an HTTP response. */
export const STATUS_NAME = /^(.*code|type|status|statusText|reason|name|message)$/i;
/** Authorization headers and common API keys, under any name. */
export const SECRET_TEXT = /^(Bearer|Basic) |^[sr]k[-_]/;

const PASSWORD_IN_URL = /(:\/\/[^\s/:@]*:)[^\s/]+(?=@)/g;
const SECRET_IN_QUERY = /([?&][\w.-]*(?:token|secret|passw|pwd|credential|auth|key|sig)[\w.-]*=)[^\s&#'"]+/gi;

/** Replaces the secrets in the URLs that HTTP libraries put into their messages. */
export function redact(message: string): string {
  return message.replace(PASSWORD_IN_URL, "$1***").replace(SECRET_IN_QUERY, "$1***");
}
