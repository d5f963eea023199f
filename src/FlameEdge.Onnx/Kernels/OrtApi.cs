using System.Runtime.InteropServices;

namespace FlameEdge.Onnx.Kernels;

/// <summary>The functions of ONNX Runtime's C interface that an operator of our own needs. Its C# package does not expose them.</summary>
/// <remarks>The interface is a table of functions to which versions only append. The numbers are places in that table.</remarks>
internal static unsafe partial class OrtApi
{
    /// <summary>The first version in which an operator can report an error.</summary>
    public const uint Version = 16;

    private const int Failure = 1;

    private static readonly nint* s_table = ((delegate* unmanaged<uint, nint*>)*OrtGetApiBase())(Version);

    /// <summary>Creates an error that the runtime takes over.</summary>
    public static nint StatusOf(Exception error)
    {
        fixed (byte* text = System.Text.Encoding.UTF8.GetBytes(error.Message + '\0'))
        {
            return ((delegate* unmanaged<int, byte*, nint>)s_table[0])(Failure, text);
        }
    }

    /// <summary>Creates a domain of operators, which is never released.</summary>
    public static nint CreateDomain(nint name, IEnumerable<nint> operators)
    {
        nint domain;
        Check(((delegate* unmanaged<nint, nint*, nint>)s_table[26])(name, &domain));
        foreach (var one in operators)
        {
            Check(((delegate* unmanaged<nint, nint, nint>)s_table[27])(domain, one));
        }

        return domain;
    }

    public static void AddDomain(nint options, nint domain) => Check(((delegate* unmanaged<nint, nint, nint>)s_table[28])(options, domain));

    /// <summary>A node's attribute that is a list of integers. <paramref name="name"/> is a UTF-8 literal.</summary>
    public static long[] Integers(nint node, ReadOnlySpan<byte> name) => Attribute<long>(s_table[163], node, name);

    /// <summary>A node's attribute that is a list of floats. <paramref name="name"/> is a UTF-8 literal.</summary>
    public static float[] Floats(nint node, ReadOnlySpan<byte> name) => Attribute<float>(s_table[162], node, name);

    public static nint Input(nint context, int index)
    {
        nint value;
        Check(((delegate* unmanaged<nint, nuint, nint*, nint>)s_table[90])(context, (nuint)index, &value));
        return value;
    }

    public static nint Output(nint context, int index, ReadOnlySpan<long> shape)
    {
        nint value;
        fixed (long* sizes = shape)
        {
            Check(
                ((delegate* unmanaged<nint, nuint, long*, nuint, nint*, nint>)s_table[91])(
                    context,
                    (nuint)index,
                    sizes,
                    (nuint)shape.Length,
                    &value
                )
            );
        }

        return value;
    }

    public static float* Data(nint value)
    {
        float* data;
        Check(((delegate* unmanaged<nint, float**, nint>)s_table[51])(value, &data));
        return data;
    }

    /// <summary>Writes the sizes of a tensor to the start of <paramref name="room"/>, and returns that part.</summary>
    public static Span<long> Shape(nint value, Span<long> room)
    {
        nint type;
        nuint rank;
        Check(((delegate* unmanaged<nint, nint*, nint>)s_table[65])(value, &type));
        try
        {
            Check(((delegate* unmanaged<nint, nuint*, nint>)s_table[61])(type, &rank));
            var shape = room[..(int)rank];
            fixed (long* sizes = shape)
            {
                Check(((delegate* unmanaged<nint, long*, nuint, nint>)s_table[62])(type, sizes, rank));
            }

            return shape;
        }
        finally
        {
            ((delegate* unmanaged<nint, void>)s_table[99])(type);
        }
    }

    [LibraryImport("onnxruntime")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.AssemblyDirectory | DllImportSearchPath.SafeDirectories)]
    private static partial nint* OrtGetApiBase();

    private static T[] Attribute<T>(nint function, nint node, ReadOnlySpan<byte> name)
        where T : unmanaged
    {
        var read = (delegate* unmanaged<nint, byte*, void*, nuint*, nint>)function;
        nuint count = 0;
        fixed (byte* key = name)
        {
            Check(read(node, key, null, &count));
            var values = new T[count];
            fixed (T* target = values)
            {
                Check(read(node, key, target, &count));
            }

            return values;
        }
    }

    private static void Check(nint status)
    {
        if (status != 0)
        {
            var message = Marshal.PtrToStringUTF8(((delegate* unmanaged<nint, nint>)s_table[2])(status));
            ((delegate* unmanaged<nint, void>)s_table[93])(status);
            throw new InvalidOperationException(message);
        }
    }
}
