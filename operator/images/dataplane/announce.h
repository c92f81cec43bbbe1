#include <sys/socket.h>

/* Whether keepalived's message must not be sent now. Only an endpoint's keepalived has such messages. */
int hold_back(int fd, const struct msghdr *message);
