#!/usr/bin/env bash
# Recovers a kubeadm cluster's etcd by running Mainstay's script "restore" on its nodes. See docs/recovery.md.
# It keeps no state: each run decides from what the nodes say, so a second run finishes the first.
# It avoids what bash 3.2 and BSD's programs lack, because macOS has those.
set -o pipefail
export LC_ALL=C

readonly FACTS_FORMAT=2
# In seconds. The limit of a command is above the sum of the node's own.
readonly ANSWER_LIMIT=120 QUORUM_LIMIT=120 BUSY_LIMIT=3600 COMMAND_LIMIT=3600
# After these lines of "now" and of "rejoin", the next node can join.
readonly RESTORED='etcd works here.' PROMOTED='Waiting for etcd ...'

usage() {
  cat <<TEXT
Usage: bash $0 [OPTION]... NODE...

Name all control-plane nodes as ssh knows them, such as cp-1 or admin@192.0.2.11. The script shows
their backups, proposes the recovery that loses least, and asks once before it changes anything.

  --backup NAME    Restore this backup, named as in the table or the bucket. Needed while etcd has a quorum.
  --rebuild NODE   Create a new cluster from this node's data.
  --gone NODE      This node is switched off, and stays off until it can rejoin. Can be repeated.
  --again TIME     Repeat the restore of that time, and lose what was written since.
  --yes            Do not ask.
  --ignore-missing-keys   Restore a backup although a node lacks one of its encryption keys.
  -e, --rsh SSH    The command to reach a node, as with rsync: -e 'ssh -i key -l admin'
  --script PATH    Where the nodes have "restore", if not in /var/lib/mainstay/etcd.

If it is interrupted, run the same command again.
TEXT
}

say() { printf '%s\n' "$@"; }

fail() {
  printf 'Error: %s\n' "$1" >&2
  shift
  say "$@" >&2
  exit 1
}

# has WORDS WORD
has() { [[ -n $2 && " $1 " == *" $2 "* ]]; }

read_options() {
  local node all_named=()
  named='' rebuild='' gone='' again='' ignore='' ask=true script=/var/lib/mainstay/etcd/restore nodes=()
  rsh=(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=5 -o ServerAliveCountMax=4)
  while (($# > 0)); do
    case $1 in
      -h | --help) usage && exit ;;
      --yes) ask=false ;;
      --ignore-missing-keys) ignore=$1 ;;
      --*=*) set -- '' "${1%%=*}" "${1#*=}" "${@:2}" ;;
      --backup | --rebuild | --gone | --again | --script | --rsh | -e)
        [[ -n $2 && $2 != -* ]] || fail "$1 needs a value." "See: bash $0 --help"
        case $1 in
          --backup) named=${2##*/} && named=${named%.db} && named=${named%_*.????????} ;;
          --rebuild) rebuild=${2#*@} ;;
          --gone) gone="$gone ${2#*@}" ;;
          --again) again=$2 ;;
          --script) script=$2 ;;
          *) eval "rsh=($2)" || fail "$1 has an unclosed quote." "Correct it." ;;
        esac
        shift
        ;;
      '' | -*) fail "unknown option \"$1\"." "See: bash $0 --help" ;;
      *) all_named+=("$1") ;;
    esac
    shift
  done
  for node in "${all_named[@]}"; do has "$gone" "${node#*@}" || nodes+=("$node"); done
  ((${#nodes[@]} > 0)) || fail "no node is named." "$(usage)"
  [[ -z $named || -z $rebuild ]] || fail "--backup and --rebuild exclude each other." "Choose one."
  all=${!nodes[*]}
}

# --- Commands on the nodes, which are known by their index ---

quoted() {
  local word quote="'\\''"
  for word; do printf " '%s'" "${word//\'/$quote}"; done
}

# launch INDEX ARGUMENTS... The command goes to the input of sh, so the login shell does not matter.
launch() {
  local i=$1
  shift
  # shellcheck disable=SC2016 # The node expands them.
  printf '[ "$(id -u)" = 0 ] || set -- sudo -n; exec "$@"%s </dev/null\n' \
    "$(quoted ${ETCD_IMAGE:+env "ETCD_IMAGE=$ETCD_IMAGE"} bash "$script" "$@")" >"$work/$i.in"
  : >"$work/$i"
  "${rsh[@]}" "${nodes[i]}" sh <"$work/$i.in" >>"$work/$i" 2>&1 &
  pids[i]=$! shown[i]=0 began[i]=$SECONDS commands[i]=$1
}

output_of() { tr -cd '[:print:]\n' <"$work/$1"; }

# Leaves out the nodes' advice about further commands, because this script runs those.
show_progress() {
  local line count=0
  while IFS= read -r line; do
    ((++count > shown[$1])) || continue
    case $line in
      # The dry run has shown these, and only "stop" has pods to stop.
      Kubernetes* | 'There is a newer'*) [[ -z $begun ]] || continue ;;
      Stopping*) [[ ${commands[$1]} != now && ${commands[$1]} != rejoin ]] || continue ;;
      '  '[0-9]*' s: '*) line="still waiting, ${line#  }" ;;
      *' ...' | Warning:* | Moved* | Wrote*) ;;
      *) continue ;;
    esac
    printf '%4d s  %s: %s\n' $((SECONDS - start)) "${nodes[$1]}" "${line//[![:print:]]/}"
  done <"$work/$1"
  shown[$1]=$count
}

# Shows what is new, and collects the errors of the commands that have ended.
poll() {
  local i limit running error
  for i in "${!pids[@]}"; do
    limit=$COMMAND_LIMIT running=true
    [[ ${commands[i]} != facts ]] || limit=$ANSWER_LIMIT
    kill -0 "${pids[i]}" 2>/dev/null || running=false
    show_progress "$i"
    if $running && ((SECONDS - began[i] > limit)); then
      say "Error: no result after $limit s." >>"$work/$i"
      kill -s KILL "${pids[i]}"
    elif ! $running; then
      if ! wait "${pids[i]}" 2>/dev/null; then
        error=$(output_of "$i" | sed -n '/^Error: /,$p')
        [[ -n $error ]] || error="the command or its connection has ended. The last output was: $(output_of "$i" | tail -n 1)"
        errors="$errors"$'\n'"${nodes[i]}, \"restore ${commands[i]}\": ${error#Error: }"
      fi
      unset "pids[$i]"
    fi
  done
}

await_all() { while poll && ((${#pids[@]} > 0)); do sleep 0.1; done; }

# finish [REMEDY]
finish() {
  await_all
  [[ -z $errors ]] || fail "a step has failed.$errors" "" "${1:-Remove the cause, and run the same command again. It finishes the job.}"
}

# await_line INDEX TEXT, so that the next node need not wait for this one's API server.
await_line() {
  while poll && [[ -z $errors && -n ${pids[$1]} && $(<"$work/$1") != *"$2"* ]]; do sleep 0.1; done
  [[ -z $errors ]] || finish
}

# --- What the nodes say ---

# fact INDEX KEY
fact() {
  local text=${facts[$1]}
  [[ $text == *$'\n'$2=* ]] || return 0
  text=${text#*$'\n'"$2"=}
  say "${text%%$'\n'*}"
}

is() { [[ ${facts[$1]} == *$'\n'$2=true$'\n'* ]]; }

is_whole() { [[ -n $(fact "$1" quorum) && -z $(fact "$1" unfinished) ]] && ! is "$1" stopped; }

names() {
  local i text=''
  for i in $1; do text="${text:+$text, }${nodes[i]}"; done
  say "$text"
}

ask_nodes() {
  local i since=$SECONDS remedy=''
  while :; do
    for i in $all; do launch "$i" facts "$@"; done
    await_all
    busy=''
    for i in $all; do
      facts[i]=$'\n'$(output_of "$i")$'\n'
      [[ ${facts[i]} != *'unknown command "facts"'* ]] || facts[i]=$'\nfacts=0\n'
      [[ $(fact "$i" facts) =~ ^($FACTS_FORMAT)?$ ]] ||
        fail "$script on ${nodes[i]} is from another version of Mainstay than this script." \
          "Copy it from a node that has the right one, or use the commands for single nodes: docs/recovery.md#restore-from-a-node"
      [[ -n $(fact "$i" facts) ]] || remedy="Each node needs a login without a password prompt, root or sudo without one, and $script.
If a node is lost, make sure that it is switched off, and add: --gone NODE
If it has lost that folder, fetch a backup there: docs/recovery.md#fetch-a-backup-from-the-bucket"
      if is "$i" busy; then
        busy="$busy $i"
      elif ! is "$i" complete && [[ -z $errors ]]; then
        errors=$'\n'"${nodes[i]} has not run the command. Its answer: $(output_of "$i" | tail -n 3)"
      fi
    done
    finish "$remedy"
    [[ -n $busy ]] || return 0
    ((SECONDS - since < BUSY_LIMIT)) || fail "a restore command still runs on $(names "$busy")." "End it there."
    say "Waiting for another check or restore command that still runs on $(names "$busy") ..."
    sleep 3
  done
}

is_node() { has "${nodes[$1]#*@} $(fact "$1" member) $(fact "$1" host) $(fact "$1" peer)" "$2"; }

index_of() {
  local i
  for i in $all; do is_node "$i" "$1" && say "$i" && return; done
  fail "$1 is none of the named nodes." "Correct --rebuild."
}

# Sets $size to the number of members, and $unchecked to the options for addresses that are no member's.
require_all_members() {
  local i j entry seen='' absent='' known=''
  for i in $all; do
    has "$seen" "$(fact "$i" peer)" && fail "${nodes[i]} is a node that is named already." "Name each node once."
    seen="$seen $(fact "$i" peer)"
    [[ $(fact "$i" ca) == "$(fact 0 ca)" ]] ||
      fail "${nodes[0]} and ${nodes[i]} have different CAs for etcd." "Name only the nodes of one cluster."
    for entry in $gone; do
      is_node "$i" "$entry" && fail "$entry is named as gone, but answers as ${nodes[i]}." "Leave that option out."
    done
  done
  for j in $all; do
    for entry in $(fact "$j" members); do
      known="$known ${entry%=*} ${entry#*=}"
      has "$seen $absent" "${entry#*=}" && continue
      has "$gone" "${entry%=*}" || has "$gone" "${entry#*=}" ||
        fail "${entry%=*} (${entry#*=}) is a member of etcd, but is not named." \
          "Name it too. If it is lost, make sure that it is switched off, and add: --gone ${entry%=*}"
      absent="$absent ${entry#*=}"
    done
  done
  size=$(($(wc -w <<<"$seen $absent"))) unchecked=()
  for entry in $gone; do has "$known" "$entry" || unchecked+=("--gone=$entry"); done
}

# Sets $backups to lines NAME|AGE|SIZE|REVISION|MARK|PATH|INDEX, the newest first, and:
#   quorate   a node with a quorum      split     whether there are several clusters with one
#   last      a node whose data stems from the newest restore
survey() {
  local i
  ask_nodes "$@"
  require_all_members
  backups=$(for i in $all; do sed -n "s/^backup=\(.*\)/\1|$i/p" <<<"${facts[i]}"; done | sort -r)
  quorate='' split=false last=0
  for i in $all; do
    if [[ -n $(fact "$i" quorum) ]]; then
      [[ $(fact "$i" quorum) == "$(fact "${quorate:-$i}" quorum)" ]] || split=true
      if [[ -z $quorate ]] || ! is_whole "$quorate"; then quorate=$i; fi
    fi
    [[ ! $(fact "$i" restored-time) > $(fact "$last" restored-time) ]] || last=$i
  done
  restored=$(fact "$last" restored-time)
}

show_nodes() {
  local i state name age bytes revision mark row='%-46s %-18s %10s %11s %16s%s\n'
  for i in $all; do
    state='has no quorum'
    [[ -z $(fact "$i" quorum) ]] || state="has a quorum in cluster $(fact "$i" quorum)"
    if is "$i" stopped && [[ -z $(fact "$i" quorum) ]]; then state='is stopped'; fi
    is "$i" data || state="$state, and no data"
    [[ -z $(fact "$i" revision) ]] || state="$state. Its data has revision $(fact "$i" revision)"
    [[ -z $(fact "$i" unfinished) ]] || state="$state. \"restore $(fact "$i" unfinished)\" has not finished"
    say "${nodes[i]}: etcd $state."
  done
  say ""
  [[ -n $backups ]] || { say "These nodes have no backup." "" && return; }
  # shellcheck disable=SC2059 # The format is the constant above.
  {
    printf "$row" BACKUP NODE AGE SIZE REVISION ''
    while IFS='|' read -r name age bytes revision mark _ i; do
      case $mark in future) mark='  dated in the future' ;; foreign) mark='  of another cluster' ;; *) mark='' ;; esac
      printf "$row" "$name" "${nodes[i]}" "$age" "$bytes" "$revision" "$mark"
    done <<<"$backups"
  }
  say ""
}

# --- The decision ---
#
# It sets $action to start, now, rebuild, rejoin or nothing, $first to the node whose data counts,
# $others to the nodes that the action stops or starts, and $plan to its description.

all_but() {
  local i
  for i in $all; do [[ $i == "$1" ]] || printf '%s ' "$i"; done
}

is_above() { [[ $1 =~ ^[0-9]{1,18}$ && $2 =~ ^[0-9]{1,18}$ ]] && ((10#$1 > 10#$2)); }

is_restored() { [[ -n $restored && $(fact "$1" restored-time) == "$restored" ]]; }

# An etcd that has started on an empty directory has revision 1.
has_data() { is "$1" data && ! is_above 2 "$(fact "$1" revision)"; }

# Its old data must not start again: with another such node, it would form a second cluster.
awaits_rejoin() {
  ! is_restored "$1" && has "$(fact "$last" restored-members)" "$(fact "$1" member)" &&
    { is "$1" stopped || [[ -n $(fact "$1" unfinished) ]]; }
}

# is_meant BACKUP MEMBER: whether a restore fits the user's choice. Without a backup, it is a rebuild.
is_meant() {
  if [[ -n $rebuild ]]; then [[ -z $1 && $2 == "$(fact "$rebuild" member)" ]]; else [[ ${named:-$1} == "$1" ]]; fi
}

plan_backup() {
  local name age
  while IFS='|' read -r name age _ _ _ source first; do
    [[ $name == "$1" ]] || continue
    action=now others=$(all_but "$first")
    plan="Restore $name on ${nodes[first]}. That loses all changes of the last $age."
    return
  done <<<"$backups"
  fail "none of these nodes has the backup $1." "Choose one from the table, or fetch it from the bucket: docs/recovery.md#fetch-a-backup-from-the-bucket"
}

plan_rebuild() {
  [[ -z $quorate ]] || fail "etcd has a quorum on ${nodes[quorate]}, so there is nothing to rebuild." \
    "If its data is wrong, restore a backup, or first run \"$script stop\" there."
  action=rebuild first=$1 others=$(all_but "$1")
  plan="Create a new cluster from the data of ${nodes[first]}. That loses what only the other members had."
}

plan_unfinished() {
  local i j name
  for i in $all; do
    action=$(fact "$i" unfinished) source=$(fact "$i" restoring) name=''
    [[ $action != undo ]] || fail "\"restore undo\" has not finished on ${nodes[i]}." "Run it there again."
    [[ $action != now ]] || name=$(basename "$source" .db)
    [[ $action =~ ^(now|rebuild)$ && ! $(fact "$i" began) < $restored ]] || continue
    is_meant "$name" "$(fact "$i" member)" || continue
    # Otherwise etcd has worked since, and going on would lose those writes.
    if [[ -n $quorate ]]; then
      if $split || [[ -z $(fact "$i" quorum) ]] || ! is "$i" placed; then continue; fi
    else
      is "$i" placed || is "$i" recent || continue
    fi
    first=$i others=''
    for j in $(all_but "$i"); do [[ $(fact "$j" restored-time) == "$(fact "$i" began)" ]] || others="$others $j"; done
    plan="Finish the restore of ${name:-its own data} that began on ${nodes[i]} at $(fact "$i" began)."
    return 0
  done
  return 1
}

# Lets the nodes join the cluster that has the quorum. Only a restore is a reason to replace their data.
plan_with_quorum() {
  local i stopped=''
  first=$quorate others=''
  for i in $all; do
    if [[ $(fact "$i" unfinished) == rejoin ]] || ! has "$(fact "$first" voters)" "$(fact "$i" peer)"; then
      others="$others $i"
    elif is "$i" stopped; then
      # Its name is in the old cluster's list, but its data would start another cluster.
      if [[ -n $(fact "$i" unfinished) ]] || { is_restored "$i" && ! is_restored "$first"; }; then
        fail "a restore has run on ${nodes[i]}, but the old cluster has a quorum on ${nodes[first]}." \
          "To keep the old cluster, run \"$script undo\" on ${nodes[i]}. To give it up, run \"$script stop\" on its nodes."
      fi
      stopped="$stopped $i"
    fi
  done
  if [[ -n $stopped ]]; then
    action=start others=$stopped plan="Start $(names "$stopped") again. That loses nothing."
  elif [[ $(fact "$first" quorum) != "$(fact "$last" restored-cluster-id)" ]]; then
    return 1
  elif [[ -n $others ]]; then
    action=rejoin plan="Finish the restore of $restored: let $(names "$others") rejoin with a copy of the data of ${nodes[first]}."
  else
    action=nothing
  fi
}

plan_start() {
  local i intact=0 kept=false
  others=''
  for i in $all; do
    if awaits_rejoin "$i"; then
      awaited=true
    elif has_data "$i"; then
      intact=$((intact + 1))
      if is_restored "$i"; then kept=true; fi
      [[ -n $(fact "$i" unfinished) ]] || others="$others $i"
    fi
  done
  { $awaited && $kept; } || ((2 * intact > size)) || return
  action=start plan="Start etcd on $(names "$others") with the data it has. That loses nothing."
  if $awaited; then plan="$plan Then let the other nodes rejoin."; fi
}

plan_least_loss() {
  local i best='' unknown='' sources=0 newest='' saved='' name revision mark known
  local choose="Choose with --backup NAME or --rebuild NODE."
  while IFS='|' read -r name _ _ revision mark _; do
    [[ -n $name && $mark != future ]] || continue
    if [[ -z $newest ]]; then
      newest=$name saved=$revision sources=1
      [[ $mark == own ]] || fail "the newest backup, $name, is of another cluster." "$choose"
    fi
    ! is_above "$revision" "$saved" || fail "$name is older than $newest, but has a higher revision." "$choose"
  done <<<"$backups"
  for i in $all; do
    known=$(fact "$i" newer)
    [[ ! ${known% *} > $newest ]] || fail "the newest backup, ${known% *}, is on ${known#* }, and on none of these nodes." \
      "Get it from there or from the bucket, if you can. $choose"
    has_data "$i" || continue
    sources=$((sources + 1))
    [[ -n $(fact "$i" revision) ]] || unknown="$unknown $i"
    [[ -n $best ]] && ! is_above "$(fact "$i" revision)" "$(fact "$best" revision)" || best=$i
  done
  ((sources > 0)) || fail "these nodes have neither data nor a backup." "Fetch one from the bucket: docs/recovery.md#fetch-a-backup-from-the-bucket"
  [[ -z $unknown ]] || ((sources == 1)) || fail "it is unknown how new the data of $(names "$unknown") is." "$choose"
  if [[ -z $best ]] || is_above "$saved" "$(fact "$best" revision)"; then plan_backup "$newest"; else plan_rebuild "$best"; fi
}

# Whether the user asks for the restore that has run last. A shell's history makes that easy.
is_repetition() {
  [[ -n $restored && $again != "$restored" ]] && is_meant "$(fact "$last" restored-backup)" "$(fact "$last" restored-node)"
}

decide() {
  awaited=false
  if plan_unfinished; then
    return
  elif [[ -n $named$rebuild ]] && ! is_repetition; then
    if [[ -n $rebuild ]]; then plan_rebuild "$rebuild"; else plan_backup "$named"; fi
    return
  elif $split; then
    fail "there are several etcd clusters with a quorum." \
      "Find out which has the right data, and run \"$script stop\" on the nodes of the others. Or name a backup.$(how_to_repeat)"
  elif [[ -n $quorate ]] && plan_with_quorum; then
    return
  elif [[ -z $quorate ]] && plan_start; then
    return
  elif [[ -n $named$rebuild ]]; then
    fail "this restore has run already, at $restored, and etcd may have newer data.$(how_to_repeat)" "Nothing was changed."
  elif [[ -n $quorate ]]; then
    fail "etcd has a quorum, so the script proposes no restore.${others:+ But the cluster of ${nodes[quorate]} lacks $(names "$others"), so it may be a new, empty one.}" \
      "If the data is wrong or lost, choose a backup, and add: --backup NAME" \
      "Deleted objects come back without a restore: docs/deleted-objects.md"
  fi
  plan_least_loss
}

how_to_repeat() { [[ -z $restored ]] || say " To repeat the restore of $restored and lose all later changes, add: --again $restored"; }

# --- The steps ---

# Sets $restore to the arguments for the first node.
prepare_restore() {
  local before
  before=$(fact "$first" restored-time)
  restore=("$action" --yes "--after=${before:-none}" "${unchecked[@]}")
  [[ $action != now ]] || restore+=("$source" ${ignore:+"$ignore"})
}

# The named nodes still run. The others' ports must be closed already.
check_restore() {
  local i running=()
  for i in $(all_but "$first"); do running+=("--gone=$(fact "$i" peer)" "--keys-of=$(fact "$i" member)=$(fact "$i" keys)"); done
  launch "$first" "${restore[@]}" --dry-run "${running[@]}"
  finish "This run has stopped nothing."
}

confirm() {
  local answer since=$SECONDS asked="$action $first $others $source $restored"
  printf "To continue, type the cluster's name (%s): " "$(fact 0 name)"
  read -r answer
  [[ -t 0 ]] || say ""
  [[ ${answer%$'\r'} == "$(fact 0 name)" ]] || fail "that is not the cluster's name. Nothing was changed." "Run this command again."
  # The cluster may have changed while the question was open.
  ((SECONDS - since >= 5)) || return 0
  survey "${survey_options[@]}"
  decide
  [[ $asked == "$action $first $others $source $restored" ]] ||
    fail "the cluster has changed meanwhile. Nothing was changed." "Run this command again."
}

start_members() {
  local i since=$SECONDS
  for i in $others; do launch "$i" start; done
  finish
  while survey && [[ -z $quorate ]]; do
    ((SECONDS - since < QUORUM_LIMIT)) || fail "etcd has no quorum after $QUORUM_LIMIT s." \
      "Read its logs in /var/log/pods, and see docs/recovery.md#when-etcd-does-not-start." \
      "If it cannot be repaired, choose with --backup NAME or --rebuild NODE.$(how_to_repeat)"
    printf '%4d s  Waiting for the quorum ...\n' $((SECONDS - start))
    sleep 2
  done
  # Only if the question has said so.
  if ! $awaited || $split || ! plan_with_quorum || [[ $action != rejoin ]]; then action=nothing; fi
}

# etcd takes one learner at a time, so an interrupted one comes first.
rejoin_order() {
  local i later=''
  for i in $(all_but "$first"); do
    if [[ $(fact "$i" unfinished) == rejoin ]]; then say "$i"; elif has "$others" "$i"; then later="$later $i"; fi
  done
  say "$later"
}

replace_data() {
  local i host option=()
  host=$(fact "$first" host)
  [[ $action != rebuild ]] || is "$first" placed || option=("--for=$host")
  for i in $others; do
    # It may be a voter already, without which the others have no quorum.
    [[ $action == rejoin && $(fact "$i" unfinished) == rejoin ]] || launch "$i" stop "${option[@]}"
  done
  # Without the others it has no quorum anyway, and "now" then need not wait for its pods to end.
  [[ $action != now || -z $others ]] || is "$first" placed || launch "$first" stop
  finish
  if [[ $action != rejoin ]]; then
    launch "$first" "${restore[@]}"
    await_line "$first" "$RESTORED"
  fi
  for i in $(rejoin_order); do
    launch "$i" rejoin "$host"
    await_line "$i" "$PROMOTED"
  done
  finish
  survey
}

# Succeeds only if each named node is a voter of the one cluster, and sees its quorum.
report() {
  local i missing since=$SECONDS
  while :; do
    missing=''
    for i in $all; do
      ! $split && is_whole "$i" && has "$(fact "$i" voters)" "$(fact "$i" peer)" || missing="$missing $i"
    done
    [[ -n $missing ]] || break
    ((SECONDS - since < 30)) || fail "etcd is no working voter, or a command is unfinished, on $(names "$missing")." \
      "Run the same command again. If that does not help, see docs/recovery.md#when-etcd-does-not-start."
    say "Waiting for etcd on $(names "$missing") ..."
    sleep 2
    survey
  done
  say "" "etcd has a quorum, and these nodes are voters: $(names "$all")."
  [[ $(fact "$quorate" quorum) == "$(fact "$last" restored-cluster-id)" ]] || return 0
  source=$(fact "$last" restored-backup)
  say "${source:-The data of the member} was restored on $(fact "$last" restored-node) at $restored." \
    "The old data is in member.before-* in etcd's data directory. It has all Secrets, so delete it when all is well."
  [[ -z $gone ]] || say "Before a gone node returns, see docs/recovery.md#a-node-that-was-off."
}

end() {
  ((${#pids[@]} == 0)) || kill "${pids[@]}" 2>/dev/null
  rm -rf "$work"
}

main() {
  pids=() shown=() began=() commands=() facts=() survey_options=() errors='' begun='' source='' first='' start=$SECONDS
  read_options "$@"
  work=$(mktemp -d) || exit
  trap end EXIT
  trap 'say "" "Interrupted.${begun:+ Run the same command again to finish the job.}" >&2; exit 130' INT TERM HUP
  [[ -n $named ]] || survey_options=(--revision)
  say "Checking $(names "$all") ..."
  survey "${survey_options[@]}"
  [[ -z $rebuild ]] || rebuild=$(index_of "$rebuild") || exit
  show_nodes
  decide
  if [[ $action == nothing ]]; then
    report
    say "Nothing was changed.$(how_to_repeat)"
    return
  fi
  if [[ $action == now || $action == rebuild ]]; then
    prepare_restore
    check_restore
    [[ -z $others ]] || plan="$plan"$'\n'"etcd and the API server on $(names "$others") are stopped first, and rejoin afterwards."
    [[ -z $gone || -n $quorate ]] || plan="$plan"$'\n'"If the gone nodes can run again with good data, starting them loses nothing."
  fi
  say "" "$plan"
  if $ask; then confirm; fi
  start=$SECONDS begun=true
  [[ $action != start ]] || start_members
  [[ $action == nothing ]] || replace_data
  report
}

main "$@"
