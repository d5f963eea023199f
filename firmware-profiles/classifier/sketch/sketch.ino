// For an ESP32 with the library PubSubClient. It was not run on a board. Export model.h into this folder.
#include <PubSubClient.h>
#include <WiFi.h>

#include "classifier.h"

// A model of windows needs the sample rate of the files that it has learned from.
const unsigned long sampleMicros = 1000000;

WiFiClient network;
PubSubClient mqtt(network);
unsigned long sampledAt = 0;

// Read your sensors here, in the order of SAMPLE_NAMES and in the units of your files. NAN is a missing value.
void readSample(float *sample) {
  for (int i = 0; i < SAMPLE_VALUES; i++) sample[i] = analogRead(A0);
}

void setup() {
  Serial.begin(115200);
  WiFi.begin("my-network", "my-password");
  mqtt.setServer("my-broker", 1883);
}

void loop() {
  mqtt.loop();
  if (micros() - sampledAt < sampleMicros) return;
  sampledAt += sampleMicros;

  float sample[SAMPLE_VALUES];
  char message[MESSAGE_BYTES];
  readSample(sample);
  const int result = classify(sample, message);
  if (result == 0) return;
  if (result < 0) {
    Serial.println("The sample has no class, or its name is too long.");
  } else if (!(mqtt.connected() || mqtt.connect("press-1")) || !mqtt.publish("hall-1/press-1", message, true)) {
    Serial.println("The broker is not connected, so a message was dropped.");
  }
  sampledAt = micros();  // Sending takes time, and the next window needs evenly spaced samples.
}
