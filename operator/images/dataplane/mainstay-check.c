/*
 * mainstay-check PORT... [FILE]: is the local load balancer fit to receive the virtual IP?
 *
 * Exit 0 when at least one of the health ports on 127.0.0.1 answers "200" to HEAD /healthz and none is
 * silent, else 1. A refused connection is a twin that is being replaced; the kernel gives its share of
 * new connections to the other one. A silent twin is frozen. It still owns a listening socket and
 * swallows its share, so the node must not hold the address. The exception is that no other node holds
 * it either, which the agent says with the file last-resort.
 *
 * Without a fit load balancer the node may have the address all the same while FILE exists: the agent
 * makes it when no node has a load balancer that works and this node's own API server answers.
 *
 * keepalived starts this once a second, unless it still runs. A new process costs more than everything that
 * is done here, so one run lasts five seconds while all is well. It asks once a second, and in
 * between it waits on the open connections: the end of a load balancer closes them. When two looks in a
 * row differ from what keepalived knows, it ends at once.
 * A silent load balancer gets more looks while the node has too few processors for its work. It may just
 * be late, and if all nodes are in this state, the address would move from one to the next without end.
 *
 * With MAINSTAY_RENEW, it also renews the virtual IPs of the configuration that this variable names. So they last
 * exactly as long as keepalived works, and the renewal has keepalived's real-time priority.
 */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#include "lifetime.h"

/* Length of a run. The rest of keepalived's second is for a machine that is busy. */
enum { SHORT_RUN_MS = 800, LONG_RUN_MS = 4800 };

enum { MAX_PORTS = 4, UNFIT_PAUSE_MS = 400, PAUSE_MS = 50, SILENCE_MS = 650 };

/* Looks in a row that prove a change. Each look at a silent load balancer takes SILENCE_MS. */
enum { PROOF = 2, PROOF_WHEN_BUSY = 6 };

enum state { UNFIT, FIT, SILENT };

static const char REQUEST[] = "HEAD /healthz HTTP/1.1\r\nHost: mainstay\r\n\r\n";

/* There while keepalived knows that this node is not fit. Without it, a change is reported later. */
static const char UNFIT_FILE[] = "/run/mainstay/unfit";

/*
 * Left by a run that found all well, and removed by the next one, which may then be long. After a run
 * that was killed it is missing: keepalived may have counted a failure, and must hear the result soon.
 */
static const char CALM_FILE[] = "/run/mainstay/calm";

/* Counts only for a while. Then the node gives the address up again, because another one may have recovered. */
static const char LAST_RESORT_FILE[] = "/run/mainstay/last-resort";
enum { LAST_RESORT_SECONDS = 30 };

struct twin {
  int port;
  int fd; /* -1 without a connection */
};

static long now_ms(void) {
  struct timespec t;
  clock_gettime(CLOCK_MONOTONIC, &t);
  return t.tv_sec * 1000L + t.tv_nsec / 1000000L;
}

/* The agent asks at each full second as well, and a load balancer that is awake answers for less CPU time. */
static long until_full_second(void) {
  struct timespec t;
  clock_gettime(CLOCK_REALTIME, &t);
  return 1000L - t.tv_nsec / 1000000L;
}

static int connected(struct twin *twin) {
  if (twin->fd >= 0) {
    return 1;
  }
  struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons((unsigned short)twin->port)};
  to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  struct timeval patience = {.tv_usec = SILENCE_MS * 1000L};
  twin->fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  return twin->fd >= 0 &&
         setsockopt(twin->fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience) == 0 &&
         setsockopt(twin->fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience) == 0 &&
         connect(twin->fd, (struct sockaddr *)&to, sizeof to) == 0;
}

/* Returns 1 for a good answer. Otherwise the next look uses a new connection, and errno has the reason. */
static int healthy(struct twin *twin) {
  char head[512];
  errno = 0;
  if (connected(twin) && send(twin->fd, REQUEST, sizeof REQUEST - 1, MSG_NOSIGNAL) > 0 &&
      recv(twin->fd, head, sizeof head, 0) >= 12 && memcmp(head, "HTTP/1.", 7) == 0 &&
      memcmp(head + 8, " 200", 4) == 0) {
    return 1;
  }
  int reason = errno;
  close(twin->fd);
  twin->fd = -1;
  errno = reason;
  return 0;
}

static int is_last_resort(void) {
  struct stat file;
  return stat(LAST_RESORT_FILE, &file) == 0 && llabs(time(NULL) - file.st_mtime) < LAST_RESORT_SECONDS;
}

static enum state look(int count, struct twin *twins) {
  enum state seen = UNFIT;
  for (int i = 0; i < count; i++) {
    if (healthy(&twins[i])) {
      seen = FIT;
    } else if (errno == EAGAIN || errno == EINPROGRESS) { /* no answer, or no connection, in time */
      if (!is_last_resort()) {
        return SILENT;
      }
      seen = seen == FIT ? FIT : SILENT;
    }
  }
  return seen;
}

/* Whether several threads wait for each processor at this moment. */
static int busy(void) {
  char text[128] = "";
  int running = 0;
  int fd = open("/proc/loadavg", O_RDONLY | O_CLOEXEC);
  if (fd >= 0 && read(fd, text, sizeof text - 1) > 0) {
    sscanf(text, "%*s %*s %*s %d/", &running);
  }
  close(fd);
  return running > 3 * sysconf(_SC_NPROCESSORS_ONLN);
}

/* Returns 1 early when a load balancer closes its connection, and otherwise 0. */
static int changes_within(int count, const struct twin *twins, long longest) {
  struct pollfd polls[MAX_PORTS];
  for (int i = 0; i < count; i++) {
    polls[i] = (struct pollfd){.fd = twins[i].fd, .events = POLLIN};
  }
  if (poll(polls, (nfds_t)count, (int)longest) == 0) {
    return 0;
  }
  poll(NULL, 0, PAUSE_MS); /* a program that closes every connection must not keep this busy */
  return 1;
}

static void create(const char *file) {
  close(open(file, O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
}

static void remember(int fit) {
  if (fit) {
    unlink(UNFIT_FILE);
  } else {
    create(UNFIT_FILE);
  }
}

int main(int argc, char **argv) {
  const char *file = argc > 1 && argv[argc - 1][0] == '/' ? argv[argc - 1] : NULL;
  int count = argc - 1 - (file != NULL);
  if (count < 1 || count > MAX_PORTS) {
    fprintf(stderr, "usage: mainstay-check PORT... [FILE], at most %d ports\n", MAX_PORTS);
    return 2;
  }
  struct twin twins[MAX_PORTS];
  for (int i = 0; i < count; i++) {
    twins[i] = (struct twin){.port = atoi(argv[i + 1]), .fd = -1};
    if (twins[i].port < 1 || twins[i].port > 65535) {
      fprintf(stderr, "mainstay-check: not a port: %s\n", argv[i + 1]);
      return 2;
    }
  }

  long end = now_ms() + (unlink(CALM_FILE) == 0 ? LONG_RUN_MS : SHORT_RUN_MS);
  int known = access(UNFIT_FILE, F_OK) != 0;
  int different = 0;
  const char *configuration = getenv("MAINSTAY_RENEW");
  for (;;) {
    if (configuration != NULL) {
      renew_addresses(configuration, 0);
    }
    enum state seen = look(count, twins);
    int fit = seen == FIT || (file != NULL && access(file, F_OK) == 0);
    different = fit == known ? 0 : different + 1;
    if (different >= (!fit && seen == SILENT && busy() ? PROOF_WHEN_BUSY : PROOF)) {
      remember(fit);
      return fit ? 0 : 1;
    }
    long left = end - now_ms();
    long pause = until_full_second();
    if (different > 0) {
      changes_within(count, twins, PAUSE_MS);
    } else if (left <= 0 && seen == FIT) {
      break;
    } else if (left <= 0) {
      return fit ? 0 : 1;
    } else if (seen != FIT) { /* no connection tells when a load balancer begins, or when FILE goes */
      changes_within(count, twins, left < UNFIT_PAUSE_MS ? left : UNFIT_PAUSE_MS);
    } else if (pause < left) {
      changes_within(count, twins, pause);
    } else if (!changes_within(count, twins, left)) {
      break;
    }
  }
  create(CALM_FILE);
  return 0;
}
