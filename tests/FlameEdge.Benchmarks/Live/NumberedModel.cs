using System.Buffers.Binary;
using System.Security.Cryptography;
using FlameEdge.Live.Classifying;
using FlameEdge.Topology;

namespace FlameEdge.Benchmarks.Live;

/// <summary>
/// A model of the job <c>machines</c>. All of them name the same classes, and each has a file of its own, as long as that of a small
/// network.
/// </summary>
internal sealed class NumberedModel : IWindowClassifier
{
    /// <summary>The job.</summary>
    public const string Job = "machines";

    private const int FileBytes = 20_000;
    private const float Limit = 5;

    // Low enough for people to be asked.
    private const double Confidence = 0.6;

    public IReadOnlyList<string> Classes { get; } = ["healthy", "bearing"];

    /// <summary>The file of the model with this number.</summary>
    public static byte[] File(int number)
    {
        var file = new byte[FileBytes];
        BinaryPrimitives.WriteInt32LittleEndian(file, number);
        return file;
    }

    /// <summary>The SHA-256 of that file.</summary>
    public static string HashOf(int number) => Convert.ToHexStringLower(SHA256.HashData(File(number)));

    /// <summary>What people read of that model.</summary>
    public static string NameOf(int number) => LearnedModelName.Of(Job, HashOf(number));

    public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => (Classes[window[0] > Limit ? 1 : 0], Confidence);

    public void Dispose()
    {
        // It holds nothing.
    }
}
