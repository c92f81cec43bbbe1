/*
 * mainstay-renew CONFIGURATION [forever|follow]: renews the virtual IPs once, on a node where no keepalived runs its check.
 * With follow it goes on for as long as its parent lives, which is the keepalived of a pool.
 */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "lifetime.h"

int main(int argc, char **argv) {
  int forever = argc == 3 && strcmp(argv[2], "forever") == 0;
  int follow = argc == 3 && strcmp(argv[2], "follow") == 0;
  if (argc != 2 + forever + follow) {
    fprintf(stderr, "usage: mainstay-renew CONFIGURATION [forever|follow]\n");
    return 2;
  }
  pid_t parent = getppid();
  do {
    renew_addresses(argv[1], forever);
  } while (follow && sleep(1) == 0 && getppid() == parent);
  return 0;
}
