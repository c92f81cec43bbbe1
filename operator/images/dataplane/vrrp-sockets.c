/*
 * Part of keepalived's library for LD_PRELOAD. It gives the VRRP sockets a large send buffer, and marks them.
 *
 * Packets for a dead peer wait in the kernel for an answer to ARP, and count against the buffer meanwhile. That queue
 * (unres_qlen_bytes) is as large as the default buffer, and all instances share one socket. A dozen addresses fill it,
 * then the living peers get no advertisements either, and take addresses that this node still has.
 *
 * The kernel's list of raw sockets does not say whose they are. So each gets a Unix socket that is named after its inode,
 * by which the agents tell Mainstay's keepaliveds from another one. Their ProcNet has the same name.
 */
#include <stddef.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

enum { VRRP = 112, MOST_SOCKETS = 256 };

static struct mark {
  ino_t inode; /* 0 while the place is free */
  int vrrp, fd;
} marks[MOST_SOCKETS];

static ino_t inode_of(int fd) {
  struct stat file;
  return fstat(fd, &file) == 0 ? file.st_ino : 0;
}

/* Also closes the marks of the sockets that a reload has closed. */
static struct mark *free_place() {
  struct mark *found = nullptr;
  for (struct mark *one = marks; one < marks + MOST_SOCKETS; one++) {
    if (one->inode != 0 && inode_of(one->vrrp) != one->inode) {
      close(one->fd);
      one->inode = 0;
    }
    found = one->inode == 0 ? one : found;
  }
  return found;
}

/* A socket without a mark passes for a stranger's, which only makes the operator ask before it adopts an address. */
static void mark(int vrrp) {
  struct mark *place = free_place();
  int fd = place == nullptr ? -1 : (int)syscall(SYS_socket, AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (fd < 0) {
    return;
  }
  *place = (struct mark){inode_of(vrrp), vrrp, fd};
  struct sockaddr_un name = {.sun_family = AF_UNIX};
  int length = snprintf(name.sun_path + 1, sizeof name.sun_path - 1, "mainstay-vrrp-%lu", (unsigned long)place->inode);
  bind(fd, (struct sockaddr *)&name, offsetof(struct sockaddr_un, sun_path) + 1 + length);
}

int socket(int family, int type, int protocol) {
  static const int bytes = 16 << 20; /* only a limit; seven dead peers need 1.5 MB */
  int fd = (int)syscall(SYS_socket, family, type, protocol);
  /* In a user namespace the first call is refused. The second one gets at most twice net.core.wmem_max. */
  if (fd >= 0 && protocol == VRRP && setsockopt(fd, SOL_SOCKET, SO_SNDBUFFORCE, &bytes, sizeof bytes) != 0) {
    setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &bytes, sizeof bytes);
  }
  if (fd >= 0 && protocol == VRRP) {
    mark(fd);
  }
  return fd;
}
