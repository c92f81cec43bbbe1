#!/usr/bin/env bash
# Stands in for systemctl, which netplan calls too. The container has no init system.
case " $* " in
  *" systemd-networkd"[.\ ]*)
    install -d -o systemd-network /run/systemd/netif
    name=systemd-networkd
    program=(setpriv --reuid systemd-network --regid systemd-network --clear-groups
      --{inh,ambient}'-caps=+net_admin,+net_raw,+net_bind_service'
      /usr/lib/systemd/systemd-networkd)
    ;;
  *" NetworkManager"[.\ ]*) name=NetworkManager program=(NetworkManager --debug) ;;
  *" is-"*) exit 1 ;;
  *) exit 0 ;;
esac

runs() { [[ -s /run/$name.process ]] && kill -0 "$(<"/run/$name.process")" 2>/dev/null; }
start() {
  runs && return
  SYSTEMD_LOG_TARGET=console "${program[@]}" >>"/run/$name.log" 2>&1 &
  echo $! >"/run/$name.process"
}
stop() {
  runs || return 0
  kill "-$1" "$(<"/run/$name.process")"
  timeout 90 tail --pid "$(<"/run/$name.process")" -s 0.05 -f /dev/null
}

case " $* " in
  *" is-"*) runs ;;
  *" start "*) start ;;
  *" stop "*) stop TERM ;;
  *" restart "*)
    signal=$(sed -n 's/^RestartKillSignal=//p' "/usr/lib/systemd/system/$name.service")
    stop "${signal:-TERM}" && start
    ;;
esac
