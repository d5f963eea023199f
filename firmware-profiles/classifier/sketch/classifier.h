/* Turns samples into messages such as {"state":"normal","confidence":0.998}. The sketch and main.c both use it. */
#ifndef CLASSIFIER_H
#define CLASSIFIER_H

#include <stdio.h>
#include <string.h>

#include "model.h"

#ifdef MODEL_WINDOW
#define SAMPLE_VALUES MODEL_FIELDS
#define SAMPLE_NAMES model_field_names
#else
#define SAMPLE_VALUES MODEL_FEATURES
#define SAMPLE_NAMES model_feature_names
#endif

#define MESSAGE_BYTES 200

/* Returns 1, or -1 if the name is too long. It prints integers, because the printf of many boards has no floats. */
static int write_message(char *message, const char *name, float confidence)
{
    const int thousandths = (int)(confidence * 1000.0f + 0.5f);
    int at = snprintf(message, MESSAGE_BYTES, "{\"state\":\"");
    for (; *name != '\0' && at < MESSAGE_BYTES; name++) {
        const unsigned char code = (unsigned char)*name;
        at += snprintf(message + at, MESSAGE_BYTES - at, code < ' ' || code == '"' || code == '\\' ? "\\u%04x" : "%c", code);
    }
    if (at < MESSAGE_BYTES) {
        at += snprintf(message + at, MESSAGE_BYTES - at, "\",\"confidence\":%d.%03d}", thousandths / 1000, thousandths % 1000);
    }
    return at < MESSAGE_BYTES ? 1 : -1;
}

/* Takes SAMPLE_VALUES values. Returns 1 with a message, 0 while a window fills, and -1 without a class or for too long a name. */
static int classify(const float *sample, char *message)
{
    float scores[MODEL_CLASSES];
#ifdef MODEL_WINDOW
    static float window[MODEL_WINDOW * MODEL_FIELDS], work[2 * MODEL_WINDOW], features[MODEL_FEATURES];
    static int32_t filled = 0;
    memcpy(window + filled * MODEL_FIELDS, sample, MODEL_FIELDS * sizeof(float));
    if (++filled < MODEL_WINDOW) return 0;
    filled = 0;
    model_features(window, features, work);
#else
    const float *features = sample;
#endif
    const int best = model_predict(features, scores);
    return best < 0 ? -1 : write_message(message, model_class_names[best], scores[best]);
}

#endif
