using FlameEdge.Live.Classifying;
using FlameEdge.Onnx.Predicting;

namespace FlameEdge.Agent.Serving;

/// <summary>Returns the memory that opening a large model has left, which is twice its file. The next frame may need it.</summary>
internal static class LeanOpening
{
    /// <summary>Opens models as <paramref name="open"/> does.</summary>
    public static OpenClassifier Of(OpenClassifier open) =>
        (content, name, values, classes) =>
        {
            try
            {
                return open(content, name, values, classes);
            }
            finally
            {
                if (content.Length > MediaPredictors.LargeBytes)
                {
                    MemoryReturn.Shared.GiveBackNative();
                }
            }
        };
}
