using System.Security.Cryptography;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Predicting;

namespace FlameEdge.Onnx.CExport;

/// <summary>A predictor as one C99 header for microcontrollers.</summary>
/// <remarks>The C code is in string literals and not in resources, so that the native compiler leaves it out of the agent.</remarks>
/// <param name="Content">The file, in ASCII.</param>
/// <param name="TableBytes">The size of tables and names.</param>
/// <param name="FlashBytes">An estimate of tables and code on a Cortex-M4F.</param>
/// <param name="StackBytes">An estimate of the stack on a Cortex-M4F.</param>
/// <param name="BufferBytes">The size of the arrays that a caller passes.</param>
internal sealed record CHeader(byte[] Content, long TableBytes, long FlashBytes, long StackBytes, long BufferBytes)
{
    public const string DefaultName = "model";

    /// <summary>C99 compares 63 characters of an identifier, and the header adds up to 19.</summary>
    public const int LongestName = 44;

    private const string Introduction = """
        /* A model that FlameEdge has learned, for C99 and C++. It uses no heap and keeps no state. Link with -lm.
         *
         *     float features[@_FEATURES], scores[@_CLASSES];
         *     ... fill features with raw values, in the order of $_feature_names; NAN is a missing value ...
         *     int best = $_predict(features, scores);
         *     if (best >= 0) printf("%s %f\n", $_class_names[best], scores[best]);
         *
         * A model of classes returns the index of the class, and scores receives the probability of each class.
         * A model of numbers returns 0, and scores receives the values. -1 means that the row has no prediction.
         * Names are UTF-8.
         */
        """;

    private const string Includes = """
        #include <math.h>
        #include <stdint.h>

        #if defined(__FINITE_MATH_ONLY__) && __FINITE_MATH_ONLY__
        #error "The model needs NAN for missing values. Compile this file without -ffast-math, -Ofast and -ffinite-math-only."
        #endif

        """;

    /// <summary>True if the name can start the header's identifiers.</summary>
    public static bool IsName(string name) =>
        name.Length is > 0 and <= LongestName
        && !char.IsAsciiDigit(name[0])
        && name.All(static letter => char.IsAsciiLetterOrDigit(letter) || letter == '_');

    /// <summary>Translates a predictor. <paramref name="where"/> names it in errors, and the name must pass <see cref="IsName"/>.</summary>
    /// <exception cref="ModelMismatchException">A header cannot hold this model, or the file is damaged.</exception>
    public static CHeader Of(PredictorFile file, string where, string name = DefaultName, bool hasShortLeaves = false)
    {
        if (file.Module is not null)
        {
            throw new ModelMismatchException($"{where} is a Torch module, which has no C header; learn a model of kind: trees or mlp");
        }

        var model = new ExportedModel(file, where);
        if (hasShortLeaves && model.Trees is null)
        {
            throw model.Refusal("it is a network, and only trees have leaves. Leave out --leaves");
        }

        // With the hash in the guard, a second model of the same name is an error of the compiler. Without it, it would be skipped.
        var guard = $"FLAMEEDGE_@_{Convert.ToHexString(SHA256.HashData(file.Content), 0, 4)}";
        var source = new CSource();
        source.Code(Introduction);
        source.Code($"#ifndef {guard}\n#define {guard}");
        source.Code(Includes);
        source.Texts("feature_names", "FEATURES", model.Inputs);
        source.Texts("class_names", "CLASSES", model.Outputs);
        long floats = model.Inputs.Count + model.Outputs.Count;
        if (model.Window is { } window)
        {
            WindowCode.Write(source, window);
            floats += (window.Columns.Count + 2L) * window.Window.Samples;
        }

        if (model.Trees is { } trees)
        {
            new TreeCode(model, trees).Write(source, hasShortLeaves);
        }
        else
        {
            NetworkCode.Write(source, model);
        }

        PredictCode.Write(source, model);
        source.Code("#endif");
        var content = Encoding.ASCII.GetBytes(source.ToText(name));
        return new(content, source.TableBytes, source.TableBytes + source.CodeBytes, source.StackBytes, floats * sizeof(float));
    }
}
