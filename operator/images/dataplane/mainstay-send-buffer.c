/*
 * Part of keepalived's library for LD_PRELOAD. It gives the VRRP sockets a large send buffer.
 *
 * Packets for a dead peer wait in the kernel for an answer to ARP, and count against the buffer meanwhile. That queue
 * (unres_qlen_bytes) is as large as the default buffer, and all instances share one socket. A dozen addresses fill it,
 * then the living peers get no advertisements either, and take addresses that this node still has.
 */
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { VRRP = 112 };

int socket(int family, int type, int protocol) {
  static const int bytes = 16 << 20; /* only a limit; seven dead peers need 1.5 MB */
  int fd = (int)syscall(SYS_socket, family, type, protocol);
  /* In a user namespace the first call is refused. The second one gets at most twice net.core.wmem_max. */
  if (fd >= 0 && protocol == VRRP && setsockopt(fd, SOL_SOCKET, SO_SNDBUFFORCE, &bytes, sizeof bytes) != 0) {
    setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &bytes, sizeof bytes);
  }
  return fd;
}
