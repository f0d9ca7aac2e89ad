/* Makes one process deterministic. It is loaded with LD_PRELOAD; see determinism.py.
 *
 * The wall clock and the monotonic clock are two numbers of microseconds in the file that SIMULATED_CLOCKS names.
 * They change only when another process writes that file. The random source returns zeros.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

enum { WALL, MONOTONIC, CLOCKS };

/* The process is killed when its parent ends, even if the parent is killed. */
__attribute__((constructor)) static void end_with_parent(void) { prctl(PR_SET_PDEATHSIG, SIGKILL); }

static volatile int64_t *clocks_us;

static int64_t now_us(int which) {
    if (!clocks_us) {
        const char *path = getenv("SIMULATED_CLOCKS");
        int file = path ? open(path, O_RDONLY) : -1;
        void *found = file < 0 ? MAP_FAILED : mmap(NULL, CLOCKS * sizeof(int64_t), PROT_READ, MAP_SHARED, file, 0);
        if (found == MAP_FAILED) {
            _exit(127);
        }
        close(file);
        clocks_us = found;
    }
    return clocks_us[which];
}

int clock_gettime(clockid_t clock, struct timespec *now) {
    int64_t us = now_us(clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ? WALL : MONOTONIC);
    now->tv_sec = us / 1000000;
    now->tv_nsec = us % 1000000 * 1000;
    return 0;
}

int gettimeofday(struct timeval *restrict now, void *restrict zone) {
    (void)zone;
    int64_t us = now_us(WALL);
    now->tv_sec = us / 1000000;
    now->tv_usec = us % 1000000;
    return 0;
}

time_t time(time_t *also) {
    time_t now = now_us(WALL) / 1000000;
    if (also) {
        *also = now;
    }
    return now;
}

/* /proc/cpuinfo is hidden, because Valkey would otherwise use the processor's counter as its monotonic clock. */
static const char *redirected(const char *path) {
    return !strcmp(path, "/dev/urandom") ? "/dev/zero" : !strcmp(path, "/proc/cpuinfo") ? "/dev/null" : path;
}

static FILE *open_redirected(const char *path, const char *mode) {
    static FILE *(*real)(const char *, const char *);
    if (!real) {
        real = (FILE * (*)(const char *, const char *)) dlsym(RTLD_NEXT, "fopen64");
    }
    return real(redirected(path), mode);
}

FILE *fopen(const char *path, const char *mode) { return open_redirected(path, mode); }
FILE *fopen64(const char *path, const char *mode) { return open_redirected(path, mode); }

/* Valkey mixes the process id into its seeds. */
pid_t getpid(void) { return 1; }

/* A child would run outside the simulation. So BGSAVE fails, as it does on a machine that is out of memory. */
pid_t fork(void) {
    errno = ENOMEM;
    return -1;
}
