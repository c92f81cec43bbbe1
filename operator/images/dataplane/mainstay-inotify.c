/*
 * Part of keepalived's library for LD_PRELOAD. It tells the agent when the kernel refuses keepalived the use of inotify.
 *
 * Without an instance, keepalived never reads its track files. Without a watch, it reads them once and logs nothing.
 * The agent cannot see that in /proc, because keepalived has a capability that it lacks.
 */
#include <errno.h>
#include <fcntl.h>
#include <sys/inotify.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Since the last start or reload. keepalived asks for a watch for each file. */
static int watch_refused;

/* The file is empty, so it needs no room. */
static void note(const char *file, int refused) {
  int reason = errno;
  if (refused) {
    close(open(file, O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  } else {
    unlink(file);
  }
  errno = reason;
}

/*
 * A reload closes keepalived's instance. Closing the last descriptor waits for a worker of the kernel, which has no
 * real-time priority, and no advertisement is sent meanwhile. So one instance stays open, and keepalived gets copies.
 */
int inotify_init1(int flags) {
  static int kept = -1;
  if (kept < 0) {
    kept = (int)syscall(SYS_inotify_init1, flags);
  }
  int fd = kept < 0 ? -1 : fcntl(kept, F_DUPFD_CLOEXEC, 0);
  watch_refused = 0;
  note("/run/mainstay/no-inotify-instances", fd < 0);
  return fd;
}

int inotify_add_watch(int fd, const char *path, uint32_t mask) {
  int watch = (int)syscall(SYS_inotify_add_watch, fd, path, mask);
  watch_refused |= watch < 0;
  note("/run/mainstay/no-inotify-watches", watch_refused);
  return watch;
}
