#include "lifetime.h"

#include <arpa/inet.h>
#include <linux/if_addr.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#define FOREVER UINT32_MAX

/* Each renewal wakes every program of the node that watches addresses. */
enum { RENEW_SECONDS = 5 };

enum { MAX_ADDRESSES = 255, KEEPALIVED_PROTOCOL = 18 };

struct request {
  struct nlmsghdr header;
  struct ifaddrmsg address;
  char attributes[64];
};

static void append(struct request *request, unsigned short type, const void *value, size_t size) {
  struct rtattr head = {.rta_len = (unsigned short)RTA_LENGTH(size), .rta_type = type};
  char *end = (char *)request + request->header.nlmsg_len;
  memcpy(end, &head, sizeof head);
  memcpy(end + sizeof head, value, size);
  request->header.nlmsg_len += RTA_SPACE(size);
}

/*
 * Returns 1 if the interface has the address. The kernel treats a request to change a missing address as one to
 * add it, and keepalived may remove the address just after we have looked. So the request also asks to join the
 * address as a multicast group. The kernel ignores that for an address that exists, and refuses it for a new one.
 * An existing IPv6 address shows the flag "autojoin" afterwards, which has no effect.
 */
static int change(int fd, const char *text, const char *interface, uint32_t seconds) {
  int ipv6 = strchr(text, ':') != NULL;
  unsigned char family = ipv6 ? AF_INET6 : AF_INET;
  unsigned char address[sizeof(struct in6_addr)];
  size_t size = ipv6 ? sizeof(struct in6_addr) : sizeof(struct in_addr);
  if (inet_pton(family, text, address) != 1) {
    return 0;
  }
  struct request request = {
      .header = {.nlmsg_len = NLMSG_LENGTH(sizeof request.address),
                 .nlmsg_type = RTM_NEWADDR,
                 .nlmsg_flags = NLM_F_REQUEST | NLM_F_REPLACE | NLM_F_ACK},
      .address = {.ifa_family = family, .ifa_prefixlen = 8 * size, .ifa_index = if_nametoindex(interface)}};
  uint32_t flags = IFA_F_MCAUTOJOIN | (ipv6 ? IFA_F_NODAD : 0);
  /* The address stays deprecated, so that it is not chosen as the node's own address or as an IPv6 source. */
  struct ifa_cacheinfo lifetime = {.ifa_prefered = 0, .ifa_valid = seconds};
  uint8_t protocol = strcmp(interface, "lo") == 0 ? 0 : KEEPALIVED_PROTOCOL; /* a change would erase it */
  append(&request, IFA_LOCAL, address, size);
  append(&request, IFA_FLAGS, &flags, sizeof flags);
  append(&request, IFA_CACHEINFO, &lifetime, sizeof lifetime);
  append(&request, IFA_PROTO, &protocol, sizeof protocol);

  struct {
    struct nlmsghdr header;
    struct nlmsgerr result;
  } answer;
  return send(fd, &request, request.header.nlmsg_len, 0) > 0 &&
         recv(fd, &answer, sizeof answer, MSG_DONTWAIT) == sizeof answer && answer.result.error == 0;
}

void renew_addresses(const char *configuration, int forever) {
  static struct {
    char address[INET6_ADDRSTRLEN];
    uint32_t seconds;
    time_t due;
  } last[MAX_ADDRESSES];
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  FILE *file = fopen(configuration, "re");
  if (file == NULL) {
    return;
  }
  int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
  uint32_t seconds = FOREVER;
  char line[512], text[INET6_ADDRSTRLEN], interface[IF_NAMESIZE];
  /* A lifetime stands before its addresses, and all of them stand in the comments at the top. */
  for (int i = 0; i < MAX_ADDRESSES && fgets(line, sizeof line, file) != NULL && line[0] == '#';) {
    sscanf(line, "# mainstay lifetime seconds=%u", &seconds);
    if (sscanf(line, "# mainstay instance address=%45[0-9a-f.:]/%*u interface=%15s", text, interface) == 2) {
      /* The list of a pool changes while this process runs. */
      int due = now.tv_sec >= last[i].due || seconds != last[i].seconds || strcmp(text, last[i].address) != 0;
      if (due && change(fd, text, interface, forever ? FOREVER : seconds)) {
        strcpy(last[i].address, text);
        last[i].seconds = seconds;
        last[i].due = now.tv_sec + RENEW_SECONDS;
      }
      i++;
    }
  }
  close(fd);
  fclose(file);
}
