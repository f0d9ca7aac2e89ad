/* Preloaded into a process to replace its fsyncs. simulated_disk.py controls it through the file SIMULATED_DISK.
 *
 * An fsync takes a set time, and then stores the file's size in an extended attribute, which follows the file through
 * renames. Bytes beyond that size are not on the disk. SQLite also overwrites bytes: until the next fsync, the old ones
 * are kept in an undo file beside the file. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/xattr.h>
#include <time.h>
#include <unistd.h>

#define SYNCED_SIZE "user.synced_size"
#define UNDO_SUFFIX ".undo"
#define POLL_US 1000

enum { REWRITE_RUNS, REWRITE_HELD, REWRITE_FAILS };

static volatile struct {
  int64_t fsyncs, fsync_us, is_stalled, rewrite_mode, intercepted_rewrites;
  int64_t sick_folder, sick_fsync_us, is_full;
} *disk;
static int has_overwritten;
static pid_t first_pid;

__attribute__((constructor)) static void map_control_file(void) {
  int file = open(getenv("SIMULATED_DISK"), O_RDWR);
  disk = mmap(NULL, sizeof *disk, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (disk == MAP_FAILED) abort();
  close(file);
  first_pid = getpid();
  prctl(PR_SET_TIMERSLACK, 1); /* The default would add 50 microseconds to each fsync. */
}

static void sleep_us(int64_t us) {
  struct timespec left = {us / 1000000, us % 1000000 * 1000};
  while (us && nanosleep(&left, &left) && errno == EINTR) {}
}

static void path_of(int fd, const char *suffix, char path[PATH_MAX]) {
  char link[32];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t length = readlink(link, path, PATH_MAX - sizeof UNDO_SUFFIX);
  if (length < 0) abort();
  strcpy(path + length, suffix);
}

/* Whether this process works in the folder with a fault. Redis changes to the folder of its data. */
static int is_sick(void) {
  struct stat folder;
  return disk && disk->sick_folder && !stat(".", &folder) && folder.st_ino == disk->sick_folder;
}

static int has_no_space_for(int fd) {
  struct stat file;
  return is_sick() && disk->is_full && !fstat(fd, &file) && S_ISREG(file.st_mode);
}

/* The C library does not call this for its streams. So Redis can still log, and a rewrite fails only at its fsync. */
ssize_t write(int fd, const void *bytes, size_t count) {
  if (!has_no_space_for(fd)) return syscall(SYS_write, fd, bytes, count);
  errno = ENOSPC;
  return -1;
}

static int64_t synced_size(int fd) {
  int64_t size = 0;
  fgetxattr(fd, SYNCED_SIZE, &size, sizeof size);
  return size;
}

static void set_synced_size(int fd, int64_t size) {
  /* A background thread of Redis may find its descriptor closed. */
  if (fsetxattr(fd, SYNCED_SIZE, &size, sizeof size, 0) && errno == ENOTSUP) abort();
}

/* Whether this is the file that the child process of a rewrite writes. The parent knows it as temp-rewriteaof-bg-PID.
 * A server that starts empty writes its first file in the same way, but without a child. */
static int is_rewrite(int fd) {
  if (getpid() == first_pid) return 0;
  char path[PATH_MAX], name[64];
  path_of(fd, "", path);
  snprintf(name, sizeof name, "/temp-rewriteaof-%d.aof", getpid());
  return strstr(path, name) != NULL;
}

/* Waits while rewrites are held, and returns whether this one may succeed. */
static int admit_rewrite(void) {
  pid_t server = getppid();
  __atomic_add_fetch(&disk->intercepted_rewrites, 1, __ATOMIC_SEQ_CST);
  while (disk->rewrite_mode == REWRITE_HELD) {
    if (getppid() != server) _exit(1);
    sleep_us(POLL_US);
  }
  return disk->rewrite_mode != REWRITE_FAILS;
}

int fsync(int fd) {
  struct stat before;
  if (fstat(fd, &before)) return -1;
  if (disk->rewrite_mode != REWRITE_RUNS && is_rewrite(fd) && !admit_rewrite()) {
    errno = EIO;
    return -1;
  }
  if (has_no_space_for(fd) && is_rewrite(fd)) {
    errno = ENOSPC;
    return -1;
  }
  sleep_us(disk->fsync_us + (is_sick() ? disk->sick_fsync_us : 0));
  while (disk->is_stalled) sleep_us(POLL_US);
  if (S_ISREG(before.st_mode)) set_synced_size(fd, before.st_size);
  if (has_overwritten) {
    char undo[PATH_MAX];
    path_of(fd, UNDO_SUFFIX, undo);
    unlink(undo);
  }
  __atomic_add_fetch(&disk->fsyncs, 1, __ATOMIC_SEQ_CST);
  return 0;
}

int fdatasync(int fd) { return fsync(fd); }

/* This call promises nothing about a power cut, but would wait for the real disk. */
int sync_file_range(int fd, off64_t offset, off64_t count, unsigned int flags) { return 0; }

int ftruncate64(int fd, off64_t size) {
  if (size < synced_size(fd)) set_synced_size(fd, size);
  return syscall(SYS_ftruncate, fd, size);
}

/* Appends a record to the undo file: the offset, the count, and the bytes that are about to be overwritten. */
static void save_old_bytes(int fd, size_t count, off64_t offset) {
  char undo[PATH_MAX];
  path_of(fd, UNDO_SUFFIX, undo);
  struct { int64_t offset, count; char bytes[]; } *record = malloc(sizeof *record + count);
  record->offset = offset;
  record->count = pread(fd, record->bytes, count, offset);
  int file = open(undo, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
  if (record->count < 0 || write(file, record, sizeof *record + record->count) < 0) abort();
  close(file);
  free(record);
  has_overwritten = 1;
}

ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t offset) {
  if (offset < synced_size(fd)) save_old_bytes(fd, count, offset);
  return syscall(SYS_pwrite64, fd, bytes, count, offset);
}
