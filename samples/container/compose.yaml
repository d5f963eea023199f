name: flame-edge

services:
  broker:
    image: eclipse-mosquitto:2
    restart: unless-stopped
    # The broker has no logins, so only this machine reaches it until you set BROKER_ADDRESS.
    ports: ["${BROKER_ADDRESS:-127.0.0.1}:1883:1883"]
    volumes:
      - ./mosquitto.conf:/mosquitto/config/mosquitto.conf:ro
      - broker:/mosquitto/data

  # Makes the dashboard's password and certificate at the first start.
  secrets:
    build: &build { context: ../../out/device, dockerfile: ../../samples/container/Containerfile }
    entrypoint: [sh, /page-secrets.sh, "${PAGE_HOST:-localhost}"]
    healthcheck: { disable: true }
    volumes:
      - ./page-secrets.sh:/page-secrets.sh:ro
      - data:/data

  watch:
    build: *build
    restart: unless-stopped
    stop_grace_period: 1m
    depends_on:
      secrets: { condition: service_completed_successfully }
    command:
      - --broker=mqtt://broker
      - --name=${GATEWAY:-gateway-1}
      - --address=0.0.0.0
      - --port=8080
      - --page-password-file=page/password
      - --page-cert-file=page/certificate.pem
      - --page-key-file=page/key.pem
    environment: { TZ: "${TZ:-UTC}" }
    ports: ["8080:8080"]
    volumes: ["data:/data"]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

volumes:
  broker:
  data:
