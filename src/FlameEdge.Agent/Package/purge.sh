# shellcheck shell=sh
# has_controller ROOT: a controller shares the agent's user and its credentials.
has_controller() {
  [ -e "$1/etc/flameedge/controller.env" ] || [ -e "$1/etc/systemd/system/flame-edge-controller.service" ]
}

# purge_agent ROOT: deletes the agent's configuration and state. Files of other programs and of people stay.
purge_agent() {
  rm -rf "$1/etc/flameedge/agent.json" "$1/etc/flameedge/agent.d"
  has_controller "$1" || rm -rf "$1/etc/flameedge/credentials"
  for name in agent agent.owner certificates config.json config.number config.signed former incoming jobs results .dotnet; do
    rm -rf "$1/var/lib/flameedge/$name"
  done
  rmdir "$1/var/lib/flameedge/data" "$1/var/lib/flameedge" "$1/etc/flameedge" 2>/dev/null || true
}
