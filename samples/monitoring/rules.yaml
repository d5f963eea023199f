# Alerts for a fleet. docs/metrics.md explains the figures.
groups:
  - name: flameedge
    rules:
      - alert: FlameEdgeControllerDown
        expr: up{job="flameedge"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The controller on {{ $labels.instance }} does not answer
          description: Running jobs go on, but nobody replaces a lost agent. Start the controller again.
      - alert: FlameEdgeBrokerAway
        expr: flameedge_broker_connected == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The controller on {{ $labels.instance }} has no broker
          description: No alarm of a device arrives. Check the broker and the network.
      - alert: FlameEdgeAgentLost
        expr: flameedge_agent_up == 0 unless on (instance) flameedge_broker_connected == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The agent {{ $labels.flameedge_agent_name }} is lost
          description: Check its power and its network. If it will not come back, retire it with `flame-edge fleet forget`.
      - alert: FlameEdgeJobFailed
        expr: flameedge_jobs{flameedge_job_phase="failed"} > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} jobs have failed"
          description: "`flame-edge job list` names them and the reason."
      - alert: FlameEdgeProblem
        expr: flameedge_problem_open{flameedge_problem_kind!="lost"} > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.flameedge_problem_kind }}: {{ $labels.flameedge_job_name }} {{ $labels.flameedge_agent_name }}"
          description: "`flame-edge doctor` gives the reason and the remedy."
      - alert: FlameEdgeDeviceAlarm
        expr: flameedge_agent_alarms > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} devices at {{ $labels.flameedge_agent_name }} need attention"
          description: "`flame-edge live` shows which ones and why."
      - alert: FlameEdgeAgentHot
        expr: flameedge_agent_temperature_celsius > 80
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The processor of {{ $labels.flameedge_agent_name }} has {{ $value }} °C
          description: Cool the gateway, or set limits.temperatureLimitCelsius in its configuration.
