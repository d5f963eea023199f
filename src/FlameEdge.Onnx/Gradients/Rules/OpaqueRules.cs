namespace FlameEdge.Onnx.Gradients.Rules;

/// <summary>Operators that pass no gradient. Their outputs are integers, truth values, or piecewise constant.</summary>
internal static class OpaqueRules
{
    public static IReadOnlyList<GradientRule> All { get; } =
    [
        .. new[]
        {
            "And",
            "ArgMax",
            "ArgMin",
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
            "NonZero",
            "Not",
            "OneHot",
            "Or",
            "Range",
            "Round",
            "Shape",
            "Sign",
            "Size",
            "Xor",
        }.Select(type => new GradientRule(type, null)),
    ];
}
