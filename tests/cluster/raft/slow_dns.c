/* Preloaded into a node: each lookup of "localhost" takes 0.6 s, in Python and in libuv. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <netdb.h>
#include <string.h>
#include <unistd.h>

int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints, struct addrinfo **result) {
    __typeof__(getaddrinfo) *resolve = dlsym(RTLD_NEXT, "getaddrinfo");
    if (name && strcmp(name, "localhost") == 0) usleep(600000);
    return resolve(name, service, hints, result);
}
