package dev.mainstay.e2e.chaos;

/**
 * What one process of Mainstay uses at one moment.
 *
 * @param id node, process id and start time, so that a restarted program is another process
 * @param memoryKiB anonymous memory; pages of files come and go with the kernel's cache
 */
record ProcessSample(String program, String id, long memoryKiB, long threads, long descriptors) {

  /** For bash on a node. Prints a line for each process that runs from Mainstay's image. */
  static final String SCRIPT =
      """
      cd /proc
      for pid in [0-9]*; do
        [ -e $pid/root/app/mainstay-operator.jar ] || continue
        files=($pid/fd/*)
        read -r program <$pid/comm && mapfile -d '' words <$pid/cmdline && read -r stat <$pid/stat &&
          used=$(awk '/^RssAnon:/ {kib = $2} /^Threads:/ {print kib + 0, $2}' $pid/status) || continue
        for word in "${words[@]}"; do [[ $word != dev.mainstay.* ]] || program=${word##*.}; done
        fields=(${stat##*) })
        [ -z "$used" ] || echo "${program// /_} $HOSTNAME/$pid/${fields[19]} $used ${#files[@]}"
      done
      """;

  static ProcessSample parse(String line) {
    String[] words = line.split(" ", -1);
    return new ProcessSample(
        words[0],
        words[1],
        Long.parseLong(words[2]),
        Long.parseLong(words[3]),
        Long.parseLong(words[4]));
  }
}
