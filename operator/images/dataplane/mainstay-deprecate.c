/*
 * Part of keepalived's library for LD_PRELOAD. It adds "preferred_lft 0" to each request for a new IPv4 address.
 * keepalived has that setting only for IPv6.
 *
 * Flannel prefers a permanent address to one from DHCP when it chooses the node's address, but skips a deprecated one.
 * A change after keepalived has added the address would leave a gap, and both programs start when the node boots.
 */
#include <linux/rtnetlink.h>
#include <stdint.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "announce.h"
#include "repeat.h"

static int adds_ipv4_address(const struct msghdr *message) {
  const struct sockaddr_nl *to = message->msg_name;
  if (to == NULL || message->msg_namelen != sizeof *to || to->nl_family != AF_NETLINK || message->msg_iovlen != 1) {
    return 0;
  }
  const struct nlmsghdr *header = message->msg_iov->iov_base;
  size_t size = message->msg_iov->iov_len;
  return size >= NLMSG_LENGTH(sizeof(struct ifaddrmsg)) && header->nlmsg_len == size &&
         header->nlmsg_type == RTM_NEWADDR && ((const struct ifaddrmsg *)NLMSG_DATA(header))->ifa_family == AF_INET;
}

ssize_t sendmsg(int fd, const struct msghdr *message, int flags) {
  if (hold_back(fd, message)) {
    return 0; /* keepalived looks only for an error */
  }
  if (!adds_ipv4_address(message)) {
    ssize_t sent = syscall(SYS_sendmsg, fd, message, flags);
    if (sent > 0) {
      repeat_advertisement(fd, message, flags);
    }
    return sent;
  }
  /* The new attribute comes first, so that the rest needs no padding. */
  struct {
    struct nlmsghdr header;
    struct ifaddrmsg address;
    struct rtattr attribute;
    struct ifa_cacheinfo lifetime;
  } start = {.attribute = {.rta_len = RTA_LENGTH(sizeof start.lifetime), .rta_type = IFA_CACHEINFO},
             .lifetime = {.ifa_prefered = 0, .ifa_valid = UINT32_MAX}};
  char *request = message->msg_iov->iov_base;
  size_t size = message->msg_iov->iov_len;
  size_t fixed = NLMSG_LENGTH(sizeof start.address);
  memcpy(&start, request, fixed);
  start.header.nlmsg_len += start.attribute.rta_len;

  struct iovec parts[] = {{&start, sizeof start}, {request + fixed, size - fixed}};
  struct msghdr longer = *message;
  longer.msg_iov = parts;
  longer.msg_iovlen = 2;
  return syscall(SYS_sendmsg, fd, &longer, flags) < 0 ? -1 : (ssize_t)size;
}
