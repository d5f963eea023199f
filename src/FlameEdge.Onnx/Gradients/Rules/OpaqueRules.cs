namespace FlameEdge.Onnx.Gradients.Rules;

/// <summary>Operators that pass no gradient. Their outputs are integers, truth values, random, or piecewise constant.</summary>
internal static class OpaqueRules
{
    public static IReadOnlyList<GradientRule> All { get; } =
    [
        .. new[]
        {
            "And",
            "ArgMax",
            "ArgMin",
            "Bernoulli",
            "Ceil",
            "Constant",
            "ConstantOfShape",
            "Equal",
            "EyeLike",
            "Floor",
            "Greater",
            "GreaterOrEqual",
            "Hardmax",
            "IsInf",
            "IsNaN",
            "Less",
            "LessOrEqual",
            "Multinomial",
            "NonZero",
            "Not",
            "OneHot",
            "Or",
            "RandomNormalLike",
            "RandomUniformLike",
            "Range",
            "Round",
            "Shape",
            "Sign",
            "Size",
            "Xor",
        }.Select(type => new GradientRule(type, null)),
    ];
}
