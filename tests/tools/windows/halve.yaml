job: halve
topology:
  roles:
    - { name: trainer, isDataConsumer: true }
    - { name: aggregator }
  channels:
    - { name: param, pair: [trainer, aggregator] }
datasets:
  - { name: valves, devices: [valve-1], format: own, path: "Süd 2/{device}.csv" }
model: { kind: own, trainer: halve }
rounds: { count: 3 }
