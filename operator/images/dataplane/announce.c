/*
 * Part of keepalived's library for LD_PRELOAD. It limits what keepalived says about a virtual IP.
 *
 * With MAINSTAY_MAY_MUTE, it drops advertisements and announcements (gratuitous ARP, neighbour advertisements) while
 * the agent keeps renewing the file muted-ADDRESS.
 * nftables sees announcements only from Linux 5.16 on, and a firewall that starts may flush it.
 *
 * It also spaces announcements out. A holder answers each advertisement of a second holder with one, and ARP inspection
 * shuts a switch port down at about 15 a second. vrrp_garp_interval would also delay those of a failover.
 */
#include "announce.h"

#include <arpa/inet.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <linux/rtnetlink.h>
#include <netinet/icmp6.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "repeat.h"

/* The agent's RunFolder has the same figure. */
enum { MUTE_SECONDS = 10 };

/* A failover needs six for each address. After those, all addresses together get four a second. */
enum { BURST = 6, SPACING_MS = 250 };

/* In a large pool the next turn comes late. So half of the burst is spread over the seconds that a deaf node needs. */
enum { SPREAD_MS = 2000 };

enum { MAX_ADDRESSES = 256, FORGET_MS = 120000 };

static struct budget {
  char address[INET6_ADDRSTRLEN];
  long long paid_until, sent;
  /* The last announcement of a series decides where clients go, so it is sent later and not dropped. */
  size_t waiting;
  unsigned char frame[256];
  struct sockaddr_storage to;
  socklen_t to_size;
} budgets[MAX_ADDRESSES];

/* No announcement waits beyond this time. From then on, the many advertisements of a pool cost nothing here. */
static long long waiting_until;

static long long now_ms(void) {
  struct timespec t;
  clock_gettime(CLOCK_MONOTONIC, &t);
  return t.tv_sec * 1000LL + t.tv_nsec / 1000000;
}

/* An advertisement and a gratuitous ARP end with the virtual IP. So does one part of a neighbour advertisement. */
static int virtual_ip(int fd, const struct msghdr *message, char *text) {
  const struct sockaddr_ll *to = message->msg_name;
  const struct iovec *part = message->msg_iovlen == 1 ? message->msg_iov : NULL;
  int family = to->sll_family;
  if (family == AF_PACKET) {
    family = to->sll_protocol == htons(ETH_P_ARP) ? AF_INET : AF_INET6;
    for (size_t i = 0; family == AF_INET6 && i < message->msg_iovlen; i++) {
      part = message->msg_iov[i].iov_len == sizeof(struct nd_neighbor_advert) ? &message->msg_iov[i] : part;
    }
  } else if (!is_vrrp(fd)) {
    return 0;
  }
  size_t size = family == AF_INET ? sizeof(struct in_addr) : sizeof(struct in6_addr);
  return part != NULL && part->iov_len >= size &&
         inet_ntop(family, (char *)part->iov_base + part->iov_len - size, text, INET6_ADDRSTRLEN) != NULL;
}

static int is_muted(const char *address) {
  char path[80];
  struct stat file;
  snprintf(path, sizeof path, "/run/mainstay/muted-%s", address);
  return stat(path, &file) == 0 && llabs(time(NULL) - file.st_mtime) < MUTE_SECONDS;
}

/* A new address replaces the one that was announced longest ago. */
static struct budget *budget_of(const char *address) {
  struct budget *oldest = budgets;
  for (struct budget *one = budgets; one < budgets + MAX_ADDRESSES; one++) {
    if (strcmp(one->address, address) == 0) {
      return one;
    }
    oldest = one->paid_until < oldest->paid_until ? one : oldest;
  }
  *oldest = (struct budget){.paid_until = now_ms()};
  strcpy(oldest->address, address);
  return oldest;
}

static int spend(struct budget *budget) {
  long long now = now_ms(), cost = 0;
  budget->paid_until = budget->paid_until > now ? budget->paid_until : now;
  for (int i = 0; i < MAX_ADDRESSES; i++) {
    cost += budgets[i].address[0] != '\0' && now - budgets[i].paid_until < FORGET_MS ? SPACING_MS : 0;
  }
  long long debt = budget->paid_until + cost - now;
  if (debt > BURST * cost || (cost > SPREAD_MS && debt > BURST / 2 * cost && now - budget->sent < SPREAD_MS)) {
    return 0;
  }
  budget->paid_until += cost;
  budget->sent = now;
  return 1;
}

/* Returns 0 if there is no room for the message. */
static int keep(struct budget *budget, const struct msghdr *message) {
  size_t size = 0;
  for (size_t i = 0; i < message->msg_iovlen; size += message->msg_iov[i++].iov_len) {
    if (size + message->msg_iov[i].iov_len > sizeof budget->frame || message->msg_namelen > sizeof budget->to) {
      return 0;
    }
    memcpy(budget->frame + size, message->msg_iov[i].iov_base, message->msg_iov[i].iov_len);
  }
  memcpy(&budget->to, message->msg_name, message->msg_namelen);
  budget->to_size = message->msg_namelen;
  budget->waiting = size;
  waiting_until = now_ms() + FORGET_MS;
  return 1;
}

/* With a socket of its own, because keepalived closes its sockets when it reloads. */
static void send_waiting(struct budget *budget) {
  static int fd = -1;
  if (fd < 0) {
    fd = socket(AF_PACKET, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  }
  syscall(SYS_sendto, fd, budget->frame, budget->waiting, 0, &budget->to, budget->to_size);
  budget->waiting = 0;
}

/* An address that keepalived adds gets its whole burst, so no failover is delayed. */
static void note_new_address(const struct iovec *request) {
  const struct nlmsghdr *header = request->iov_base;
  const struct ifaddrmsg *added = NLMSG_DATA(header);
  if (request->iov_len < NLMSG_LENGTH(sizeof *added) || header->nlmsg_type != RTM_NEWADDR) {
    return;
  }
  char address[INET6_ADDRSTRLEN];
  int left = (int)IFA_PAYLOAD(header);
  for (const struct rtattr *one = IFA_RTA(added); RTA_OK(one, left); one = RTA_NEXT(one, left)) {
    if (one->rta_type == IFA_LOCAL && inet_ntop(added->ifa_family, RTA_DATA(one), address, sizeof address) != NULL) {
      budget_of(address)->paid_until = now_ms();
    }
  }
}

int hold_back(int fd, const struct msghdr *message) {
  char address[INET6_ADDRSTRLEN];
  const struct sockaddr *to = message->msg_name;
  if (to == NULL || message->msg_iovlen == 0) {
    return 0;
  }
  if (to->sa_family == AF_NETLINK) {
    note_new_address(message->msg_iov);
    return 0;
  }
  int announces = to->sa_family == AF_PACKET, may_mute = getenv("MAINSTAY_MAY_MUTE") != NULL;
  if (!(announces || may_mute || now_ms() < waiting_until) || !virtual_ip(fd, message, address)) {
    return 0;
  }
  struct budget *budget = budget_of(address);
  if (may_mute && is_muted(address)) {
    budget->waiting = 0;
    return 1;
  }
  if (announces) {
    budget->waiting = 0;
    return !spend(budget) && keep(budget, message);
  }
  /* Only a holder advertises. One that yields does so a last time, and the other one answers with an announcement. */
  if (budget->waiting > 0 && spend(budget)) {
    send_waiting(budget);
  }
  return 0;
}

ssize_t sendto(int fd, const void *data, size_t size, int flags, const struct sockaddr *to, socklen_t to_size) {
  struct iovec part = {(void *)data, size};
  struct msghdr message = {.msg_name = (void *)to, .msg_namelen = to_size, .msg_iov = &part, .msg_iovlen = 1};
  return hold_back(fd, &message) ? (ssize_t)size : syscall(SYS_sendto, fd, data, size, flags, to, to_size);
}
