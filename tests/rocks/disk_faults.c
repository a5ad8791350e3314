/* An LD_PRELOAD library that injects disk errors into a running process. Built by conftest.py.
 *
 * TELHA_BROKEN_DISK names a control file of three ints: the errno for writes, for fsyncs and for opens with write
 * access, or 0 for no fault. Only paths under the directory TELHA_BROKEN_UNDER are affected.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { WRITE, SYNC, OPEN };

static volatile int *faults(void) {
  static volatile int *errnos;
  if (errnos == NULL) {
    int (*real_open)(const char *, int, ...) = dlsym(RTLD_NEXT, "open");
    int fd = real_open(getenv("TELHA_BROKEN_DISK"), O_RDWR | O_CLOEXEC);
    errnos = mmap(NULL, 3 * sizeof(int), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    close(fd);
  }
  return errnos;
}

/* Also handles paths that are relative to a directory descriptor: /proc/self/fd/N/name. */
static int is_affected(const char *path) {
  const char *root = getenv("TELHA_BROKEN_UNDER");
  char link[64], target[PATH_MAX];
  int fd;
  if (sscanf(path, "/proc/self/fd/%d/", &fd) == 1) {
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t size = readlink(link, target, sizeof target - 1);
    target[size < 0 ? 0 : size] = 0;
    path = target;
  }
  return strncmp(path, root, strlen(root)) == 0;
}

static int inject_fault(int fd, int operation) {
  char link[64], path[PATH_MAX];
  if (faults()[operation] == 0) return 0;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t size = readlink(link, path, sizeof path - 1);
  if (size < 0) return 0;
  path[size] = 0;
  if (!is_affected(path)) return 0;
  errno = faults()[operation];
  return 1;
}

#define REAL(name) __typeof__(&name) real = (__typeof__(&name))dlsym(RTLD_NEXT, #name)

ssize_t write(int fd, const void *data, size_t size) {
  REAL(write);
  return inject_fault(fd, WRITE) ? -1 : real(fd, data, size);
}
ssize_t pwrite(int fd, const void *data, size_t size, off_t offset) {
  REAL(pwrite);
  return inject_fault(fd, WRITE) ? -1 : real(fd, data, size, offset);
}
ssize_t pwrite64(int fd, const void *data, size_t size, off64_t offset) {
  REAL(pwrite64);
  return inject_fault(fd, WRITE) ? -1 : real(fd, data, size, offset);
}
int fsync(int fd) {
  REAL(fsync);
  return inject_fault(fd, SYNC) ? -1 : real(fd);
}
int fdatasync(int fd) {
  REAL(fdatasync);
  return inject_fault(fd, SYNC) ? -1 : real(fd);
}

static int open_at(int dir, const char *path, int flags, int mode) {
  REAL(openat);
  if ((flags & O_ACCMODE) != O_RDONLY && faults()[OPEN] && (is_affected(path) || inject_fault(dir, OPEN))) {
    errno = faults()[OPEN];
    return -1;
  }
  return real(dir, path, flags, mode);
}

#define OPEN_AT(dir)                                                \
  va_list args;                                                     \
  va_start(args, flags);                                            \
  int mode = flags & (O_CREAT | O_TMPFILE) ? va_arg(args, int) : 0; \
  va_end(args);                                                     \
  return open_at(dir, path, flags, mode);

int open(const char *path, int flags, ...) { OPEN_AT(AT_FDCWD) }
int open64(const char *path, int flags, ...) { OPEN_AT(AT_FDCWD) }
int openat(int dir, const char *path, int flags, ...) { OPEN_AT(dir) }
int openat64(int dir, const char *path, int flags, ...) { OPEN_AT(dir) }
