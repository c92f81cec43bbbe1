#include <sys/socket.h>

int is_vrrp(int fd);

/* Sends the message again if it is a VRRP advertisement, and MAINSTAY_REPEAT_ADVERTISEMENTS is set. */
void repeat_advertisement(int fd, const struct msghdr *message, int flags);
