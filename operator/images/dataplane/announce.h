#include <sys/socket.h>

/* Whether keepalived's message must not be sent now. */
int hold_back(int fd, const struct msghdr *message);
