# Three machines train a 1-D CNN from PyTorch. Each row of their files is a window of 128 raw samples of vibration.
job: pytorch-cnn
seed: 1

topology:
  roles:
    - name: trainer
      isDataConsumer: true
    - name: aggregator
  channels:
    - name: param
      pair: [trainer, aggregator]

datasets:
  - { name: machines, devices: [press, lathe, mill], path: '{device}.csv', label: state }
  - { name: test, path: test.csv, label: state }
evaluation: test

model: { kind: onnx, path: net.onnx }
training: { learningRate: 0.1, learningRateDecay: cosine, epochs: 4, batchSize: 16 }
rounds: { count: 15 }
