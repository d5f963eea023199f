using System.Buffers.Binary;
using System.Collections;
using FlameEdge.Onnx.Format;
using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace FlameEdge.Fuzzing.Inputs;

/// <summary>Replaces, repeats and removes values of an ONNX file.</summary>
internal static class GraphEditor
{
    private const int Kinds = 5;

    public static byte[] Apply(byte[] file, IEnumerable<Edit> edits, IReadOnlyList<string> words)
    {
        var model = ModelProto.Parser.ParseFrom(file);
        foreach (var edit in edits)
        {
            if (PlacesIn(model).ToList() is { Count: > 0 } places)
            {
                Apply(edit, places, words);
            }
        }

        return model.ToByteArray();
    }

    private static void Apply(Edit edit, List<Place> places, IReadOnlyList<string> words)
    {
        var place = places[edit.Place % places.Count];
        var alike = places.FindAll(other => other.Value.GetType() == place.Value.GetType());
        var accessor = place.Field.Accessor;
        var list = accessor.GetValue(place.Owner) as IList;
        var value = edit.Kind % Kinds < 2 ? Odd(place.Value, edit, words) : Copy(alike[edit.Word % alike.Count].Value);
        switch (edit.Kind % Kinds, list)
        {
            case (4, null):
                accessor.Clear(place.Owner);
                break;
            case (4, _):
                list.RemoveAt(place.Index);
                break;
            case (_, null):
                accessor.SetValue(place.Owner, value);
                break;
            case (1 or 3, _):
                list.Insert(place.Index, value);
                break;
            default:
                list[place.Index] = value;
                break;
        }
    }

    private static object Odd(object value, Edit edit, IReadOnlyList<string> words)
    {
        var number = OddValues.Numbers[edit.Value % OddValues.Numbers.Length];
        var word = edit.Value == 0 ? string.Empty : words[edit.Word % words.Count];
        return value switch
        {
            long => number,
            int => (int)number,
            float => number == 0 ? float.NaN : number,
            string => word,
            Enum => Enum.ToObject(value.GetType(), (int)number),
            ByteString { Length: >= sizeof(long) } bytes when bytes.Length % sizeof(int) == 0 => With(bytes, edit.Word, number),
            ByteString => ByteString.CopyFromUtf8(word),
            _ => Copy(value),
        };
    }

    // Shapes, axes and indices are tensors of int64.
    private static ByteString With(ByteString values, int place, long number)
    {
        var bytes = values.ToByteArray();
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(place % (bytes.Length / sizeof(long)) * sizeof(long)), number);
        return ByteString.CopyFrom(bytes);
    }

    private static object Copy(object value) =>
        value is IMessage message ? message.Descriptor.Parser.ParseFrom(message.ToByteArray()) : value;

    private static IEnumerable<Place> PlacesIn(IMessage owner) =>
        owner
            .Descriptor.Fields.InFieldNumberOrder()
            .SelectMany(field => ValuesOf(owner, field).Select((value, index) => new Place(owner, field, index, value)))
            .SelectMany(static place => place.Value is IMessage inner ? PlacesIn(inner).Prepend(place) : [place]);

    private static IEnumerable<object> ValuesOf(IMessage owner, FieldDescriptor field) =>
        field.Accessor.GetValue(owner) switch
        {
            IList list => list.Cast<object>(),
            { } value when !field.HasPresence || field.Accessor.HasValue(owner) => [value],
            _ => [],
        };

    private sealed record Place(IMessage Owner, FieldDescriptor Field, int Index, object Value);
}
