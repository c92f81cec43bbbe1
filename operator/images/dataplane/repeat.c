/*
 * Part of keepalived's library for LD_PRELOAD. It sends each advertisement twice.
 *
 * A standby node takes the address after three lost advertisements, and that ends all connections. With 3 % of packet
 * loss it would happen twice an hour. keepalived refuses a peer that is listed twice. Half the interval with
 * "down_timer_adverts 6" would halve the timeout of a standby node that still has the former configuration.
 */
#include "repeat.h"

#include <netinet/ip.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { VRRP = 112, PRIORITY_OFFSET = 2 };

int is_vrrp(int fd) {
  int protocol;
  socklen_t size = sizeof protocol;
  return getsockopt(fd, SOL_SOCKET, SO_PROTOCOL, &protocol, &size) == 0 && protocol == VRRP;
}

/* 0 if the message has none. keepalived writes the IP header itself only for IPv4. */
static int priority(const struct msghdr *message) {
  const struct sockaddr *to = message->msg_name;
  if (to == NULL || message->msg_iovlen != 1) {
    return 0;
  }
  const unsigned char *packet = message->msg_iov->iov_base;
  size_t offset = (to->sa_family == AF_INET ? sizeof(struct iphdr) : 0) + PRIORITY_OFFSET;
  return offset < message->msg_iov->iov_len ? packet[offset] : 0;
}

void repeat_advertisement(int fd, const struct msghdr *message, int flags) {
  /* Priority 0 hands the address over. A copy that arrived after the next holder's first advertisement would make
   * another node take over as well. */
  if (getenv("MAINSTAY_REPEAT_ADVERTISEMENTS") != NULL && is_vrrp(fd) && priority(message) != 0) {
    syscall(SYS_sendmsg, fd, message, flags);
  }
}
