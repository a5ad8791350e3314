/* An LD_PRELOAD library that intercepts the file system calls under one directory.
 *
 * It numbers the calls, can trace them, and can inject an error or a kill at a given number. trace.py parses the trace,
 * and crash/disk_model.py replays it to simulate power cuts.
 *
 * TELHA_SHIM_ROOT   The directory. Paths are compared literally, except that /proc/self/fd/N prefixes are resolved.
 * TELHA_SHIM_TRACE  The trace file. Each call appends a `struct header`, its path and its data. Writes to stdout, where
 *                   the workload prints acknowledgements, are diverted to the trace so that both share one order.
 * TELHA_SHIM_AT     "<number> <action> <times> [<call>]". EIO or ENOSPC fails `times` calls from `number` on (0: all of
 *                   them), or only calls of one name, such as sync or write.
 *                   before, torn or after kills the process at that call; torn does so halfway through a write.
 * TELHA_SHIM_DIRECT "flag" or "write": setting O_DIRECT, or writing with it, fails with EINVAL.
 *
 * One mutex is held for the duration of each call, so the trace order is the execution order.
 */
#define _GNU_SOURCE
#undef _FORTIFY_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <unistd.h>

#define MAX_FILES 4096

struct __attribute__((packed)) header {
  char kind;
  int32_t fd;
  int64_t a;
  int64_t b;
  uint32_t path_bytes;
  uint32_t data_bytes;
};

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static const char *root;
static size_t root_bytes;
static const char *refused_direct;
static int trace_fd = -1;
static long call_number; /* of the most recent call */
static long fault_at;
static long fault_count;
static long faults_injected;
static char fault_call[16];
static int fault_errno;
static enum { NO_KILL, BEFORE, TORN, AFTER } kill_mode;
static char *fd_paths[MAX_FILES]; /* the paths of open files under the root, by descriptor */

__attribute__((constructor)) static void init(void) {
  const char *trace_path = getenv("TELHA_SHIM_TRACE");
  const char *fault_spec = getenv("TELHA_SHIM_AT");
  char action[16] = "";
  root = getenv("TELHA_SHIM_ROOT");
  refused_direct = getenv("TELHA_SHIM_DIRECT");
  root_bytes = root ? strlen(root) : 0;
  if (trace_path) {
    trace_fd = (int)syscall(SYS_openat, AT_FDCWD, trace_path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  }
  if (fault_spec && sscanf(fault_spec, "%ld %15s %ld %15s", &fault_at, action, &fault_count, fault_call) >= 3) {
    if (!strcmp(action, "EIO")) fault_errno = EIO;
    if (!strcmp(action, "ENOSPC")) fault_errno = ENOSPC;
    if (!strcmp(action, "before")) kill_mode = BEFORE;
    if (!strcmp(action, "torn")) kill_mode = TORN;
    if (!strcmp(action, "after")) kill_mode = AFTER;
  }
}

static int is_under_root(const char *path) {
  return root && path && !strncmp(path, root, root_bytes) && (path[root_bytes] == 0 || path[root_bytes] == '/');
}

/* Expands a /proc/self/fd/N prefix into `buffer`. Returns any other path unchanged. */
static const char *resolve(const char *path, char buffer[PATH_MAX]) {
  char fd_link[64];
  int dir, size = 0;
  if (path == NULL || sscanf(path, "/proc/self/fd/%d%n", &dir, &size) != 1) return path;
  snprintf(fd_link, sizeof fd_link, "/proc/self/fd/%d", dir);
  const long length = syscall(SYS_readlinkat, AT_FDCWD, fd_link, buffer, PATH_MAX - 1);
  if (length < 0 || (size_t)length + strlen(path + size) >= PATH_MAX) return path;
  strcpy(buffer + length, path + size);
  return buffer;
}

/* Like resolve(), for the arguments of openat() and its relatives. */
static const char *resolve_at(int dir, const char *path, char buffer[PATH_MAX]) {
  char pinned[PATH_MAX];
  if (dir == AT_FDCWD || path[0] == '/') return resolve(path, buffer);
  snprintf(pinned, sizeof pinned, strcmp(path, ".") ? "/proc/self/fd/%d/%s" : "/proc/self/fd/%d", dir, path);
  return resolve(pinned, buffer) == buffer ? buffer : path;
}

static int is_tracked(int fd) { return fd >= 0 && fd < MAX_FILES && fd_paths[fd] != NULL; }

static void write_trace(const void *bytes, size_t size) {
  const char *next = bytes;
  while (size > 0) {
    const long result = syscall(SYS_write, trace_fd, next, size);
    if (result <= 0) abort(); /* an incomplete trace would invalidate the results */
    next += result;
    size -= (size_t)result;
  }
}

static void record(char kind, int fd, int64_t a, int64_t b, const char *path, const void *data, size_t data_bytes) {
  const int saved_errno = errno;
  struct header header = {kind, fd, a, b, path ? (uint32_t)strlen(path) : 0, (uint32_t)data_bytes};
  if (trace_fd < 0) return;
  write_trace(&header, sizeof header);
  write_trace(path ? path : "", header.path_bytes);
  write_trace(data ? data : "", header.data_bytes);
  errno = saved_errno;
}

/* Locks the mutex and numbers the call. Returns true and sets errno if the call must fail. end_call() unlocks. */
static int begin_call(const char *call, const char *path) {
  pthread_mutex_lock(&mutex);
  ++call_number;
  if (kill_mode == BEFORE && call_number == fault_at) kill(getpid(), SIGKILL);
  if (fault_call[0] && strcmp(call, fault_call)) return 0;
  if (fault_errno && call_number >= fault_at && (fault_count == 0 || faults_injected < fault_count)) {
    if (faults_injected++ == 0) {
      fault_at = call_number;
      dprintf(2, "shim: call %ld, %s of %s, fails with %d\n", call_number, call, path + root_bytes, fault_errno);
    }
    errno = fault_errno;
    return 1;
  }
  return 0;
}

/* A full disk tears only a write that it fails. A short write would otherwise be a second fault. */
static int is_torn(int fails) {
  return call_number == fault_at && (kill_mode == TORN || (fails && fault_errno == ENOSPC));
}

static long end_call(long result) {
  if (kill_mode != NO_KILL && call_number == fault_at) kill(getpid(), SIGKILL);
  pthread_mutex_unlock(&mutex);
  return result;
}

/* Ends a call with the injected error. It still gets a record, so that trace positions match call numbers. */
static int fail_call(char kind, int fd) {
  record(kind, fd, -1, 0, NULL, NULL, 0);
  return (int)end_call(-1);
}

/* Opening and closing */

static int do_open(int dir, const char *path, int flags, mode_t mode) {
  char buffer[PATH_MAX];
  path = resolve_at(dir, path, buffer);
  if (!is_under_root(path)) return (int)syscall(SYS_openat, dir, path, flags, mode);
  if (begin_call("open", path)) return fail_call('o', -1);
  const int fd = (int)syscall(SYS_openat, dir, path, flags, mode);
  if (fd >= 0 && fd < MAX_FILES) {
    free(fd_paths[fd]);
    fd_paths[fd] = strdup(path);
  }
  record('O', fd, flags, 0, path, NULL, 0);
  return (int)end_call(fd);
}

#define MODE_OF(flags, mode)                                                   \
  mode_t mode = 0;                                                             \
  if ((flags) & (O_CREAT | O_TMPFILE)) {                                       \
    va_list args;                                                              \
    va_start(args, flags);                                                     \
    mode = va_arg(args, mode_t);                                               \
    va_end(args);                                                              \
  }

int open(const char *path, int flags, ...) {
  MODE_OF(flags, mode)
  return do_open(AT_FDCWD, path, flags, mode);
}
int open64(const char *path, int flags, ...) {
  MODE_OF(flags, mode)
  return do_open(AT_FDCWD, path, flags, mode);
}
int openat(int dir, const char *path, int flags, ...) {
  MODE_OF(flags, mode)
  return do_open(dir, path, flags, mode);
}
int openat64(int dir, const char *path, int flags, ...) {
  MODE_OF(flags, mode)
  return do_open(dir, path, flags, mode);
}
int creat(const char *path, mode_t mode) { return do_open(AT_FDCWD, path, O_CREAT | O_WRONLY | O_TRUNC, mode); }

int close(int fd) {
  if (!is_tracked(fd)) return (int)syscall(SYS_close, fd);
  pthread_mutex_lock(&mutex);
  const int result = (int)syscall(SYS_close, fd);
  free(fd_paths[fd]);
  fd_paths[fd] = NULL;
  record('C', fd, 0, 0, NULL, NULL, 0);
  pthread_mutex_unlock(&mutex);
  return result;
}

static void *real_opendir(const char *path) {
  void *(*real)(const char *) = (void *(*)(const char *))dlsym(RTLD_NEXT, "opendir");
  return real(path);
}
void *opendir(const char *path) {
  char buffer[PATH_MAX];
  path = resolve(path, buffer);
  if (!is_under_root(path)) return real_opendir(path);
  if (begin_call("opendir", path)) {
    fail_call('o', -1);
    return NULL;
  }
  void *dir = real_opendir(path);
  record('o', -1, 0, 0, NULL, NULL, 0);
  end_call(0);
  return dir;
}

/* Reading and writing */

static int refuses_direct(const char *step, long flags) {
  if (!refused_direct || strcmp(refused_direct, step) || !(flags & O_DIRECT)) return 0;
  errno = EINVAL;
  return 1;
}

static ssize_t do_write(int fd, const void *data, size_t size, int64_t offset) {
  if (refused_direct && refuses_direct("write", syscall(SYS_fcntl, fd, F_GETFL))) return -1;
  const int fail = begin_call("write", fd_paths[fd]);
  const int64_t from = offset >= 0 ? offset : (int64_t)syscall(SYS_lseek, fd, 0, SEEK_CUR);
  const size_t write_bytes = is_torn(fail) ? size / 2 : fail ? 0 : size;
  const int error = errno;
  ssize_t result = 0;
  if (write_bytes > 0) {
    result = offset >= 0 ? syscall(SYS_pwrite64, fd, data, write_bytes, offset)
                         : syscall(SYS_write, fd, data, write_bytes);
  }
  record('W', fd, from, 0, NULL, data, result > 0 ? (size_t)result : 0);
  if (fail) errno = error;
  return end_call(fail ? -1 : result);
}

ssize_t write(int fd, const void *data, size_t size) {
  if (is_tracked(fd)) return do_write(fd, data, size, -1);
  if (fd != 1 || trace_fd < 0) return syscall(SYS_write, fd, data, size);
  pthread_mutex_lock(&mutex);
  record('A', fd, 0, 0, NULL, data, size);
  pthread_mutex_unlock(&mutex);
  return (ssize_t)size;
}
ssize_t pwrite(int fd, const void *data, size_t size, off_t offset) {
  return is_tracked(fd) ? do_write(fd, data, size, offset) : syscall(SYS_pwrite64, fd, data, size, offset);
}
ssize_t pwrite64(int fd, const void *data, size_t size, off64_t offset) { return pwrite(fd, data, size, offset); }

ssize_t read(int fd, void *data, size_t size) {
  if (!is_tracked(fd)) return syscall(SYS_read, fd, data, size);
  if (begin_call("read", fd_paths[fd])) return fail_call('r', fd);
  const ssize_t result = syscall(SYS_read, fd, data, size);
  record('r', fd, 0, 0, NULL, NULL, 0);
  return end_call(result);
}
ssize_t pread(int fd, void *data, size_t size, off_t offset) {
  if (!is_tracked(fd)) return syscall(SYS_pread64, fd, data, size, offset);
  if (begin_call("read", fd_paths[fd])) return fail_call('r', fd);
  const ssize_t result = syscall(SYS_pread64, fd, data, size, offset);
  record('r', fd, 0, 0, NULL, NULL, 0);
  return end_call(result);
}
ssize_t pread64(int fd, void *data, size_t size, off64_t offset) { return pread(fd, data, size, offset); }

/* Writes through a mapping could be neither traced nor failed, and the queue maps only file systems that it knows. */
int fstatfs(int fd, struct statfs *status) {
  const int result = (int)syscall(SYS_fstatfs, fd, status);
  if (result == 0 && is_tracked(fd)) status->f_type = 0;
  return result;
}
int fstatfs64(int fd, struct statfs64 *status) { return fstatfs(fd, (struct statfs *)status); }

/* Resizing, syncing and locking. A lowercase record kind marks a call that changed nothing. */

#define ON_FD(name, kind, noop_kind, a, b, call)                               \
  if (!is_tracked(fd)) return (int)(call);                                     \
  if (begin_call(name, fd_paths[fd])) return fail_call(noop_kind, fd);         \
  const long result = (call);                                                  \
  record(result == 0 ? (kind) : (noop_kind), fd, a, b, NULL, NULL, 0);         \
  return (int)end_call(result);

int ftruncate(int fd, off_t size) { ON_FD("truncate", 'T', 't', size, 0, syscall(SYS_ftruncate, fd, size)) }
int ftruncate64(int fd, off64_t size) { return ftruncate(fd, size); }
int fallocate(int fd, int mode, off_t from, off_t size) {
  ON_FD("allocate", 'L', 'l', mode, from + size, syscall(SYS_fallocate, fd, mode, from, size))
}
int fallocate64(int fd, int mode, off64_t from, off64_t size) { return fallocate(fd, mode, from, size); }
int fsync(int fd) { ON_FD("sync", 'S', 's', 0, 0, syscall(SYS_fsync, fd)) }
int fdatasync(int fd) { ON_FD("sync", 'S', 's', 0, 0, syscall(SYS_fdatasync, fd)) }
int flock(int fd, int operation) { ON_FD("lock", 'k', 'k', 0, 0, syscall(SYS_flock, fd, operation)) }
static int lock_range(int fd, int operation, void *arg) {
  ON_FD("lock", 'k', 'k', 0, 0, syscall(SYS_fcntl, fd, operation, arg))
}
int fcntl(int fd, int operation, ...) {
  va_list args;
  va_start(args, operation);
  void *arg = va_arg(args, void *);
  va_end(args);
  if (operation == F_SETFL && refuses_direct("flag", (long)arg)) return -1;
  return operation == F_SETLK ? lock_range(fd, operation, arg) : (int)syscall(SYS_fcntl, fd, operation, arg);
}
int fcntl64(int fd, int operation, ...) {
  va_list args;
  va_start(args, operation);
  void *arg = va_arg(args, void *);
  va_end(args);
  if (operation == F_SETFL && refuses_direct("flag", (long)arg)) return -1;
  return operation == F_SETLK ? lock_range(fd, operation, arg) : (int)syscall(SYS_fcntl, fd, operation, arg);
}

/* Directory operations */

#define ON_PATH(name, kind, path, other, other_bytes, call)                    \
  char buffer[PATH_MAX];                                                       \
  path = resolve(path, buffer);                                                \
  if (!is_under_root(path)) return (int)(call);                                \
  if (begin_call(name, path)) return fail_call('n', -1);                       \
  const long result = (call);                                                  \
  record(result == 0 ? (kind) : 'n', -1, 0, 0, path, other, other_bytes);      \
  return (int)end_call(result);

int rename(const char *from, const char *to) {
  char to_buffer[PATH_MAX];
  to = resolve(to, to_buffer);
  ON_PATH("rename", 'R', from, to, strlen(to), syscall(SYS_renameat2, AT_FDCWD, from, AT_FDCWD, to, 0))
}
int link(const char *from, const char *to) {
  char to_buffer[PATH_MAX];
  to = resolve(to, to_buffer);
  ON_PATH("link", 'H', from, to, strlen(to), syscall(SYS_linkat, AT_FDCWD, from, AT_FDCWD, to, 0))
}
int unlink(const char *path) { ON_PATH("unlink", 'U', path, NULL, 0, syscall(SYS_unlinkat, AT_FDCWD, path, 0)) }
int rmdir(const char *path) {
  ON_PATH("rmdir", 'D', path, NULL, 0, syscall(SYS_unlinkat, AT_FDCWD, path, AT_REMOVEDIR))
}
int renameat(int from_dir, const char *from, int to_dir, const char *to) {
  char from_buffer[PATH_MAX], to_buffer[PATH_MAX];
  return rename(resolve_at(from_dir, from, from_buffer), resolve_at(to_dir, to, to_buffer));
}
int linkat(int from_dir, const char *from, int to_dir, const char *to, int flags) {
  char from_buffer[PATH_MAX], to_buffer[PATH_MAX];
  (void)flags;
  return link(resolve_at(from_dir, from, from_buffer), resolve_at(to_dir, to, to_buffer));
}
int unlinkat(int dir, const char *path, int flags) {
  char buffer[PATH_MAX];
  return (flags & AT_REMOVEDIR ? rmdir : unlink)(resolve_at(dir, path, buffer));
}
int mkdir(const char *path, mode_t mode) {
  ON_PATH("mkdir", 'M', path, NULL, 0, syscall(SYS_mkdirat, AT_FDCWD, path, mode))
}
