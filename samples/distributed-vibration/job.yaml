# Eight machines learn together what none knows alone, without a server: they sum their changes around a ring.
job: distributed-vibration
seed: 1

topology:
  roles:
    - name: trainer
      isDataConsumer: true
  channels:
    - name: ring
      pair: [trainer, trainer]
      backend: tcp # the sums stay in the local network

datasets:
  - name: machines
    format: vibration
    devices: [press-1, press-2, press-3, lathe-1, lathe-2, mill-1, mill-2, pump-1]
    generator: { sites: 8, windows: 400, skew: 1, severity: 2 }
    standardize: pooled
  - name: test
    format: vibration
    generator: { sites: 8, windows: 100, severity: 2, site: -1, test: 1 }
    standardize: { like: machines }
evaluation: test

model: { kind: mlp, hidden: [32] }
training: { learningRate: 0.1, epochs: 2, batchSize: 32 }
rounds: { count: 20, quorum: 75%, deadline: 30s }
