# Scores the file that train.py has exported. On a fleet, monitors with "model": "pumps" then get it.
job: pumps
topology:
  roles:
    - { name: trainer, isDataConsumer: true }
    - { name: aggregator }
  channels:
    - { name: param, pair: [trainer, aggregator] }
datasets:
  - name: logs
    devices: [pump-1, pump-2]
    path: "{device}.csv"
    label: state
    features: [temperature, vibration, flow]
    classes: [normal, worn, blocked]
    holdOut: 20%
model: { kind: onnx, path: pump-1.onnx }
rounds: { count: 0 }
