using System.Text.Json.Nodes;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Writes the settings that read a group of sources.</summary>
internal static class GroupSettings
{
    /// <summary>Returns the settings of each dataset, without name and window; none if the group has no measurements.</summary>
    /// <remarks>A raw signal comes first and has a dataset of its own, because all fields of a dataset get the same features.</remarks>
    /// <param name="leftOut">Receives the fields that are not read.</param>
    public static List<DatasetDraft> Of(SourceGroup group, List<LeftOut> leftOut)
    {
        List<DatasetDraft> drafts = [];
        var product = group.Sources[0].Product;
        var traces = group.Sources.SelectMany(static source => source.Fields).ToList();
        foreach (var signal in new[] { RawSignal.Of(group.Sources), RawSignal.SpectrumOf(group.Sources) }.OfType<RawSignal>())
        {
            var draft = new DatasetDraft(MeasurementsOf(group, signal.Fields, areCounters: false)) { Signal = signal, Product = product };

            // Parts can be joined only if the length of a burst is known.
            drafts.Add(signal.Parts is null ? draft : draft.With(SignalSettings.Window(signal)));
            traces.RemoveAll(trace => signal.Fields.Contains(trace.Name) || signal.Orders?.Contains(trace.Name) == true);
            leftOut.AddRange(traces.Where(SignalNames.IsLayout).Select(static trace => new LeftOut(trace.Name, "settings")));
            traces.RemoveAll(SignalNames.IsLayout);
        }

        var (names, areCounters) = FieldsOf(traces, leftOut);
        if (drafts.Count > 0 && !names.Except(OperatingFields.Among(names)).Any())
        {
            // The signal's dataset reads its operating point.
            return drafts;
        }

        var most = TelemetryChecks.MaximumFields;
        var parts = names.Chunk(most).Take(product is null && !names.TrueForAll(IsRegister) ? 1 : names.Count).ToList();
        leftOut.AddRange(names.Skip(most * parts.Count).Select(name => new LeftOut(name, $"a dataset has at most {most} fields")));
        var others = parts.Select(fields => new DatasetDraft(MeasurementsOf(group, [.. fields], areCounters)) { Product = product });

        // The times of a burst's parts would show a fast, steady sender.
        var hasParts = group.Sources.Exists(static source => source.Parts is not null);
        drafts.AddRange(others.Select(draft => hasParts ? draft.With(("timeField", null)) : draft));
        return drafts;
    }

    /// <summary>Returns the settings of a dataset that has only these states.</summary>
    public static DatasetDraft OfStates(SourceGroup group, List<string> states)
    {
        var json = SourceOf(group, states);
        Put(json, "states", [.. states], isList: true);
        return new(json) { Product = group.Sources[0].Product };
    }

    private static JsonObject MeasurementsOf(SourceGroup group, List<string> fields, bool areCounters)
    {
        var json = SourceOf(group, fields);
        Put(json, "timeField", [.. TimesOf(group.Sources).Take(1)], isList: false);
        Put(json, "fields", [.. fields], isList: true);
        Put(json, "counters", areCounters ? [.. fields] : [], isList: true);
        return json;
    }

    private static JsonObject SourceOf(SourceGroup group, List<string> fields)
    {
        var first = group.Sources[0];
        var filter = string.Join('/', group.Pattern());
        JsonObject json = [];
        if (first.Form == SeenMessage.Plain)
        {
            json["topics"] = new JsonObject(
                fields.Select(name =>
                    KeyValuePair.Create(name, (JsonNode?)filter.Replace(SensorSource.FieldPlace, name, StringComparison.Ordinal))
                )
            );
        }
        else
        {
            json["filter"] = filter;
        }

        Put(json, "format", first.Form is "json" or SeenMessage.Plain ? [] : [first.Form], isList: false);
        Put(json, "columns", [.. first.Columns], isList: true);
        Put(json, "deviceLevel", [.. DeviceLevels.Of(group.Sources)], isList: false);
        Put(json, "onlyChanges", first.Product?.Rule.OnlyChanges == true ? [true] : [], isList: false);
        Put(json, "devicesIn", first.DevicesIn is { } holder ? [holder] : [], isList: false);
        Put(json, "readingsIn", first.ReadingsIn is { } list ? [list] : [], isList: false);
        Put(json, "qualityField", first.QualityField is { } mark ? [mark] : [], isList: false);
        var decodings = fields.Select(name => (Name: name, Json: DecodingOf(group, name))).Where(static one => one.Json is not null);
        if (new JsonObject(decodings.Select(static one => KeyValuePair.Create(one.Name, one.Json))) is { Count: > 0 } decode)
        {
            json["decode"] = decode;
        }

        Put(json, "deviceField", [.. first.DeviceFields], isList: false);
        if (first.Product is { DeviceLevels.Count: > 1 } product)
        {
            var others =
                from level in new[] { product.DeviceLevels[0], product.DeviceLevels[^1] }
                from word in product.Rule.NotDevices
                select string.Join('/', filter.Split('/').Select((text, at) => at == level ? word : text));
            Put(json, "except", [.. others.Select(DatasetDraft.Accepted)], isList: true);
        }

        return json;
    }

    private static JsonNode? DecodingOf(SourceGroup group, string field) =>
        group.Sources[0].Product?.Rule.DecodingOf(field) is { } known
            ? JsonNode.Parse($"{known}")
            : group.Sources.Select(source => source.Decode[field]).FirstOrDefault(static found => found is not null)?.DeepClone();

    private static bool IsRegister(string name) => name[(name.LastIndexOf('.') + 1)..].All(char.IsAsciiDigit);

    private static void Put(JsonObject json, string key, JsonNode?[] items, bool isList)
    {
        if (items.Length > 0)
        {
            json[key] = items is [var only] && !isList ? only : new JsonArray(items);
        }
    }

    private static IEnumerable<string> TimesOf(List<SensorSource> sources) =>
        sources
            .SelectMany(static source => source.Times)
            .GroupBy(static time => time.Name, StringComparer.Ordinal)
            .Where(time => time.Count() == sources.Count && time.Any(static trace => trace.Rises > 0))
            .Select(static time => time.Key);

    // A meter sends only counters. The agent then watches their increase.
    private static (List<string> Names, bool AreCounters) FieldsOf(List<FieldTrace> found, List<LeftOut> leftOut)
    {
        var all = found
            .GroupBy(static trace => trace.Name, static (name, traces) => (Name: name, Traces: traces.ToList()), StringComparer.Ordinal)
            .ToList();
        var counters = all.FindAll(static one => FieldKinds.IsCounter(one.Name, one.Traces));
        var areCounters = counters.Count == all.Count;
        var wanted = areCounters ? all.FindAll(static one => FieldKinds.IsMeter(one.Name, one.Traces)) : [.. all.Except(counters)];
        leftOut.AddRange(counters.Except(wanted).Select(static one => new LeftOut(one.Name, FieldKinds.Counters)));

        // The arrays of one message must have the same length.
        var samples = wanted.Select(static one => one.Traces[0].Samples).DefaultIfEmpty().Max();
        var uneven = wanted.FindAll(one => one.Traces[0].Samples > 1 && one.Traces[0].Samples != samples);
        leftOut.AddRange(uneven.Select(static one => new LeftOut(one.Name, "an array of another length")));

        var names = wanted.Except(uneven).OrderByDescending(static one => one.Traces.Count).Select(static one => one.Name).ToList();
        return (names, areCounters);
    }
}
