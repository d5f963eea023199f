/* Predicts the floats of FOLDER/inputs. For each row or window, FOLDER/outputs gets the result, the scores and the features. */
#include <stdio.h>

#include "model.h"

#ifdef MODEL_WINDOW
static float input[MODEL_WINDOW * MODEL_FIELDS];
#else
static float input[MODEL_FEATURES];
#endif
static float features[MODEL_FEATURES], scores[MODEL_CLASSES];

int call(const float *input, float *features, float *scores);

int main(void)
{
    FILE *inputs = fopen(FOLDER "/inputs", "rb"), *outputs = fopen(FOLDER "/outputs", "wb");
    if (!inputs || !outputs) return 1;
    while (fread(input, sizeof input, 1, inputs) == 1) {
        const float result = (float)call(input, features, scores);
        fwrite(&result, sizeof result, 1, outputs);
        fwrite(scores, sizeof scores, 1, outputs);
        fwrite(features, sizeof features, 1, outputs);
    }
    return fclose(inputs) || fclose(outputs);
}
