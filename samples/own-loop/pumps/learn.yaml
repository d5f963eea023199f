# Two pumps learn their states with train.py.
job: learn-pumps
topology:
  roles:
    - { name: trainer, isDataConsumer: true }
    - { name: aggregator }
  channels:
    - { name: param, pair: [trainer, aggregator] }
datasets:
  - { name: logs, devices: [pump-1, pump-2], format: own, path: "{device}.csv" }
model: { kind: own, trainer: pumps }
rounds: { count: 10 }
