# DET-FedAvg on phone accelerometer windows: every user of the file is a device.
job: wisdm-har
parameters: { data: . }
favorRare: false # The reference names the most probable class.
topology:
  roles:
    - { name: trainer, isDataConsumer: true }
    - { name: aggregator }
  channels:
    - { name: param, pair: [trainer, aggregator] }
datasets:
  - name: user
    path: ${data}/wisdm_windows.csv.gz
    label: activity
    features: [X0..X9, Y0..Y9, Z0..Z9, XAVG, YAVG, ZAVG, XPEAK, YPEAK, ZPEAK, XABSOLDEV, YABSOLDEV, ZABSOLDEV, XSTANDDEV, YSTANDDEV, ZSTANDDEV, RESULTANT]
    rows: { where: { split: train } }
    partition:
      kind: column
      column: user
      values: [1, 2, 3, 4, 5, 7, 8, 9, 10, 11, 13, 14, 15, 16, 17, 19, 20, 21, 22, 23, 25, 26, 27, 28, 29, 31, 32, 33, 34, 35]
    standardize: pooled
  - name: test
    path: ${data}/wisdm_windows.csv.gz
    label: activity
    features: [X0..X9, Y0..Y9, Z0..Z9, XAVG, YAVG, ZAVG, XPEAK, YPEAK, ZPEAK, XABSOLDEV, YABSOLDEV, ZABSOLDEV, XSTANDDEV, YSTANDDEV, ZSTANDDEV, RESULTANT]
    rows: { where: { split: test } }
    standardize: { like: user }
evaluation: test
model: { kind: softmax }
training: { learningRate: 0.2, batchSize: all, steps: 5 }
rounds: { count: 60, deadline: 10m, patience: 10m }
