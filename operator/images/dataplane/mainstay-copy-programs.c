/*
 * mainstay-copy-programs FOLDER PROGRAM...: copies programs from the PATH into a folder. It runs in etcd's image, which
 * may have no shell and no cp. Only the last program may be missing, because etcd 3.5 can do without etcdutl.
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int open_program(const char *name) {
  const char *path = getenv("PATH");
  char folders[4096], file[PATH_MAX];
  snprintf(folders, sizeof folders, "/usr/local/bin:%s", path ? path : "");
  for (char *folder = strtok(folders, ":"); folder; folder = strtok(NULL, ":")) {
    snprintf(file, sizeof file, "%s/%s", folder, name);
    int fd = open(file, O_RDONLY);
    if (fd >= 0) return fd;
  }
  return -1;
}

static int copy(int from, const char *folder, const char *name) {
  static char buffer[1 << 16];
  char file[PATH_MAX];
  snprintf(file, sizeof file, "%s/%s", folder, name);
  int to = open(file, O_WRONLY | O_CREAT | O_TRUNC, 0755);
  if (to < 0) return -1;
  for (ssize_t length; (length = read(from, buffer, sizeof buffer)) != 0;) {
    if (length < 0) return -1;
    for (ssize_t done = 0, written; done < length; done += written) {
      if ((written = write(to, buffer + done, length - done)) < 0) return -1;
    }
  }
  return close(to);
}

int main(int argc, char **argv) {
  if (argc < 3) {
    fprintf(stderr, "usage: mainstay-copy-programs FOLDER PROGRAM...\n");
    return 2;
  }
  for (int i = 2; i < argc; i++) {
    int from = open_program(argv[i]);
    if (from < 0 && i < argc - 1) {
      fprintf(stderr, "The image has no program %s. Name an image of etcd in the chart's value backup.image.\n", argv[i]);
      return 1;
    }
    if (from >= 0 && copy(from, argv[1], argv[i]) != 0) {
      fprintf(stderr, "%s was not copied: %s.\n", argv[i], strerror(errno));
      return 1;
    }
  }
  return 0;
}
