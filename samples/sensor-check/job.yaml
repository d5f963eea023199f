# Six presses compare their sensors before they learn together. Their rows stay where they are.
job: sensor-check

topology:
  roles:
    - { name: press, program: reporter, isDataConsumer: true }
    - { name: plant, program: checker, settings: { tolerance: 0.5 } }
  channels:
    - name: sensors
      pair: [press, plant]
      funcTags: { press: [report], plant: [compare] }

datasets:
  - name: presses
    devices: [press-1, press-2, press-3, press-4, press-5, press-6]
    path: "{device}.csv"
    label: state
    standardize: none
