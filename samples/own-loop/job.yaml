job: seams
topology:
  roles:
    - { name: trainer, isDataConsumer: true }
    - { name: aggregator }
  channels:
    - { name: param, pair: [trainer, aggregator] }
datasets:
  - { name: scans, devices: [line-1, line-2, line-3], format: own, path: "{device}.txt" }
model: { kind: own, trainer: seams }
rounds: { count: 20 }
