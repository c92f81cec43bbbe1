/* mainstay-renew CONFIGURATION [forever]: renews the virtual IPs once, on a node where no keepalived runs its check. */
#include <stdio.h>
#include <string.h>

#include "lifetime.h"

int main(int argc, char **argv) {
  int forever = argc == 3 && strcmp(argv[2], "forever") == 0;
  if (argc != 2 + forever) {
    fprintf(stderr, "usage: mainstay-renew CONFIGURATION [forever]\n");
    return 2;
  }
  renew_addresses(argv[1], forever);
  return 0;
}
