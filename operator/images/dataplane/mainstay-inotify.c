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

int inotify_init1(int flags) {
  int fd = (int)syscall(SYS_inotify_init1, flags);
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
