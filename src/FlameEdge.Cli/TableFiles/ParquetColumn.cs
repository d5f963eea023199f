using System.Runtime.CompilerServices;
using Parquet;
using Parquet.Meta;
using Parquet.Schema;

namespace FlameEdge.Cli.TableFiles;

/// <summary>A column of a Parquet file that has at most one value in a row.</summary>
/// <param name="Field">Its name and type.</param>
/// <param name="Read">Loads the column of a row group from its file. Each call of the result returns the next cell.</param>
internal sealed record ParquetColumn(DataField Field, Func<Stream, ParquetRowGroupReader, Func<object?>> Read)
{
    /// <summary>The memory of one loaded cell, without the letters of a text.</summary>
    public int CellBytes { get; private init; }

    /// <summary>True for times whose type names no zone. Spark and Hive write them in UTC, and Impala in local time.</summary>
    public bool IsAssumedUtc => IsInt96(Field);

    /// <summary>Null for a list, and for a type that has no form as text. Each type is named, because native code needs that.</summary>
    public static ParquetColumn? Of(DataField field) =>
        field switch
        {
            { MaxRepetitionLevel: > 0 } => null,
            TimeDataField time => As<int>(field, static count => TimeSpan.FromMilliseconds(count))
                ?? As<long>(field, count =>
                    time.Precision == TimeUnitPrecision.Nanos
                        ? TimeSpan.FromTicks(count / TimeSpan.NanosecondsPerTick)
                        : TimeSpan.FromMicroseconds(count)
                ),
            _ when IsUtc(field) => As<DateTime>(field, static time => new DateTimeOffset(time.Ticks, TimeSpan.Zero)),
            _ => As<ReadOnlyMemory<char>>(field, static text => text.ToString())
                ?? As<DateTime>(field)
                ?? As<bool>(field)
                ?? As<Guid>(field)
                ?? OfNumbers(field),
        };

    private static bool IsInt96(DataField field) =>
        field.SchemaElement?.Type == Parquet.Meta.Type.INT96 && field.ClrType == typeof(DateTime);

    // LogicalTypes.md of the format: the older converted types always mean UTC.
    private static bool IsUtc(DataField field) =>
        field.SchemaElement?.LogicalType?.TIMESTAMP?.IsAdjustedToUTC
        ?? (field.SchemaElement?.ConvertedType is ConvertedType.TIMESTAMP_MILLIS or ConvertedType.TIMESTAMP_MICROS || IsInt96(field));

    private static ParquetColumn? OfNumbers(DataField field) =>
        As<double>(field)
        ?? As<float>(field)
        ?? As<decimal>(field)
        ?? As<long>(field)
        ?? As<ulong>(field)
        ?? As<int>(field)
        ?? As<uint>(field)
        ?? As<short>(field)
        ?? As<ushort>(field)
        ?? As<sbyte>(field)
        ?? As<byte>(field);

    private static ParquetColumn? As<T>(DataField field, Func<T, object>? cellOf = null)
        where T : struct =>
        field.ClrType == typeof(T)
            ? new(field, (file, group) => Load(file, group, field, cellOf ?? (static value => value)))
            {
                CellBytes = Unsafe.SizeOf<T>() + sizeof(int),
            }
            : null;

    // The values have no gaps. A row has one if its level is the highest.
    private static Func<object?> Load<T>(Stream file, ParquetRowGroupReader group, DataField field, Func<T, object> cellOf)
        where T : struct
    {
        var values = new T[group.RowCount];
        var levels = new int[group.RowCount];
        var chunk = group.GetMetadata(field)?.MetaData;
        if (chunk is null || values is not bool[] flags || !ParquetBooleans.TryRead(file, chunk, field.MaxDefinitionLevel, flags, levels))
        {
            var wanted = field.MaxDefinitionLevel > 0 ? levels : default(Memory<int>?);
            group.ReadRawAsync<T>(field, values, wanted, null, CancellationToken.None).AsTask().GetAwaiter().GetResult();
        }

        if (!ParquetExtremes.Fit<T>(chunk?.Statistics, values.AsSpan(0, levels.AsSpan().Count(field.MaxDefinitionLevel))))
        {
            throw new InvalidDataException($"column '{field.Name}' has another least or greatest value than the file states");
        }

        var row = 0;
        var next = 0;
        return () => levels[row++] == field.MaxDefinitionLevel ? cellOf(values[next++]) : null;
    }
}
