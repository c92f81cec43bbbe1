/* The lifetime of the virtual IPs: the kernel removes an address that nobody renews. */
#ifndef MAINSTAY_LIFETIME_H
#define MAINSTAY_LIFETIME_H

/*
 * Gives each virtual IP that the kernel has the lifetime that the node's configuration names. Without one, or with
 * forever, the lifetime is unlimited. An address is renewed at most every five seconds by one process.
 */
void renew_addresses(const char *configuration, int forever);

#endif
