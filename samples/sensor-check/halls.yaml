# The same roles on a fleet. Each hall has a checker of its own, and the data are on board of the agents.
job: sensor-check

topology:
  roles:
    - { name: press, program: reporter, isDataConsumer: true }
    - { name: hall, program: checker }
  channels:
    - name: sensors
      pair: [press, hall]
      groupBy: { label: hall }
      funcTags: { press: [report], hall: [compare] }

datasets:
  - { name: presses, onBoard: "press-*", standardize: none }
