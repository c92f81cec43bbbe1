# shellcheck shell=bash
# The check of the lab's subnet; sourced by preflight.sh. NodeContainers.createNetwork takes the first of 16 subnets
# that no network of Docker overlaps. Docker does not compare it with the routes of the host.

# overlaps SUBNET PREFIX: the subnet is a /24, and the prefix may be a single address. Anything but IPv4 is no match.
overlaps() {
  local ipv4='^([0-9]+)\.([0-9]+)\.([0-9]+)\.[0-9]+(/([0-9]+))?$' text difference=0 length
  for text in "$1" "$2"; do
    [[ $text =~ $ipv4 ]] || return 1
    difference=$((difference ^ (BASH_REMATCH[1] << 16 | BASH_REMATCH[2] << 8 | BASH_REMATCH[3])))
    length=${BASH_REMATCH[5]:-32}
  done
  ((difference >> (length < 24 ? 24 - length : 0) == 0))
}

# subnet_of_lab WANTED TAKEN: prints the subnet that the next cluster gets.
subnet_of_lab() {
  local start=${1%.0/24} i subnet other
  for ((i = 0; i < 16; i++)); do
    subnet=${start%.*}.$(((${start##*.} + i) % 256)).0/24
    for other in $2; do
      if overlaps "$subnet" "$other"; then continue 2; fi
    done
    echo "$subnet"
    return
  done
  return 1
}

# routes_into SUBNET ROUTES: prints each route that overlaps, after "hidden" if the lab's route wins, or else "conflict".
routes_into() {
  local route prefix gateway
  while read -r route; do
    prefix=${route#local } gateway=${route#* via }
    prefix=${prefix%% *}
    if [[ $route == *" via "* ]] && overlaps "$1" "${gateway%% *}"; then
      echo "conflict $route"
    # A VPN that takes all traffic has a few very short prefixes in place of a default route.
    elif [[ $prefix == */[0-7] ]] || ! overlaps "$1" "$prefix"; then
      continue
    elif [[ $prefix == */* && $route != *" table "* ]] && ((${prefix#*/} < 24)); then
      echo "hidden $route"
    else
      echo "conflict $route"
    fi
  done <<<"$2"
}

# subnet_remedy TAKEN ROUTES
subnet_remedy() {
  local wanted subnet
  for wanted in 172.29.0.0/24 10.213.0.0/24 192.168.208.0/24 198.18.0.0/24; do
    if subnet=$(subnet_of_lab "$wanted" "$1") && [[ -z $(routes_into "$subnet" "$2") ]]; then
      echo "export MAINSTAY_SUBNET=$subnet"
      return
    fi
  done
  echo "Disconnect the VPN, or set MAINSTAY_SUBNET to a /24 that this machine does not use."
}

check_subnet() {
  local wanted=${MAINSTAY_SUBNET:-172.30.0.0/24} taken routes subnet found conflict
  local form='^((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])\.){3}0/24$'
  # shellcheck disable=SC2046
  taken=$(ask_engine network inspect -f '{{range .IPAM.Config}}{{.Subnet}} {{end}}' $(ask_engine network ls -q)) || true
  routes=$(limit 2 ip -4 route show table all 2>/dev/null) ||
    warn "'ip route' does not work here, so the lab's subnet is not compared with this machine's routes."
  # An engine that is stopped, or slow, names no networks, but its bridges are there.
  [[ -n $taken ]] || taken=$(sed -nE 's/^([0-9./]+) dev (docker0|br-[0-9a-f]{12}) .*/\1/p' <<<"$routes")
  if ! [[ $wanted =~ $form ]]; then
    problem "MAINSTAY_SUBNET is \"$wanted\", which is no IPv4 /24." "$(subnet_remedy "$taken" "$routes")"
  elif ! subnet=$(subnet_of_lab "$wanted" "$taken"); then
    problem "Docker's networks use all 16 subnets from $wanted on." "$(subnet_remedy "$taken" "$routes")"
  else
    found=$(routes_into "$subnet" "$routes")
    if conflict=$(grep -m 1 ^conflict <<<"$found"); then
      problem "The lab's subnet $subnet collides with the route \"${conflict#* }\"." "$(subnet_remedy "$taken" "$routes")"
    elif [[ -n $found ]]; then
      found=${found%%$'\n'*}
      warn "The lab will hide $subnet, a part of the route \"${found#* }\". To avoid that: $(subnet_remedy "$taken" "$routes")"
    fi
  fi
}
