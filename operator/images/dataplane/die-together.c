/*
 * Part of keepalived's library for LD_PRELOAD. It ends keepalived's children at once when their parent is killed.
 *
 * keepalived asks for SIGTERM in that case, so the VRRP process would remove its addresses, although no other node may
 * be able to take them. After SIGKILL they stay, and the agent removes each when another node answers for it.
 */
#include <signal.h>
#include <stdarg.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

int prctl(int option, ...) {
  unsigned long argument[4];
  va_list given;
  va_start(given, option);
  for (int i = 0; i < 4; i++) {
    argument[i] = va_arg(given, unsigned long);
  }
  va_end(given);
  if (option == PR_SET_PDEATHSIG && (int)argument[0] == SIGTERM) {
    argument[0] = SIGKILL;
  }
  return (int)syscall(SYS_prctl, option, argument[0], argument[1], argument[2], argument[3]);
}
