/* One prediction. Linked alone, it shows the flash that a model needs. */
#include "model.h"

#ifdef MODEL_WINDOW
const char *const *names[] = {model_feature_names, model_class_names, model_field_names};
#else
const char *const *names[] = {model_feature_names, model_class_names};
#endif

int call(const float *input, float *features, float *scores)
{
#ifdef MODEL_WINDOW
    static float work[2 * MODEL_WINDOW];
    model_features(input, features, work);
    return model_predict(features, scores);
#else
    (void)features;
    return model_predict(input, scores);
#endif
}
