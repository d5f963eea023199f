# Two groups of five gateways sum their changes around a ring each; one gateway of each sends the sum to the aggregator.
job: federated-mnist
parameters: { data: data, partition: blocks }
seed: 0

topology:
  roles:
    - name: trainer
      isDataConsumer: true
      datasets:
        west: [train-0, train-1, train-2, train-3, train-4]
        east: [train-5, train-6, train-7, train-8, train-9]
    - { name: aggregator }
  channels:
    - { name: ring, pair: [trainer, trainer], groupBy: [west, east], backend: tcp }
    - { name: param, pair: [trainer, aggregator] }

datasets:
  - name: train
    format: idx
    path: ${data}/train-images-idx3-ubyte.gz
    labelsPath: ${data}/train-labels-idx1-ubyte.gz
    scale: 0.00392156862745098 # 1/255
    partition:
      kind: ${partition} # blocks: every gateway sees every digit; shards: two runs of the images sorted by digit
      parts: 10
  - name: test
    format: idx
    path: ${data}/t10k-images-idx3-ubyte.gz
    labelsPath: ${data}/t10k-labels-idx1-ubyte.gz
    scale: 0.00392156862745098
evaluation: test

model: { kind: mlp, hidden: [128] }
training: { learningRate: 0.1, epochs: 1, batchSize: 32 }
rounds: { count: 8, quorum: 80%, deadline: 2m }
