using System.Globalization;
using System.Text;
using System.Text.Json;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads the keys of <c>model: { kind: own }</c>.</summary>
internal static class OwnModelReader
{
    /// <summary>The largest size of <c>model.settings</c> as JSON. A child process gets them in a variable.</summary>
    public const int MaxSettingsBytes = 4096;

    /// <summary>True if a job's <c>model</c> has this kind.</summary>
    public static bool IsNamedIn(SpecNode? model) =>
        (model as SpecMapping)?["kind"] is SpecScalar kind && kind.Text.Equals(ModelSpec.OwnKind, StringComparison.OrdinalIgnoreCase);

    /// <summary>Adds the trainer and its settings to a model, or reports them if the model has another kind.</summary>
    public static ModelSpec AddTo(ModelSpec model, Fields fields)
    {
        if (!model.HasOwnLoop)
        {
            foreach (var value in fields.Values.Where(static value => value.Key is "trainer" or "settings"))
            {
                fields.Problems.Add(value.Node, $"model: {value.Key} belongs to kind: own; remove it");
            }

            return model;
        }

        var trainer = fields.Required("trainer", "name the loop that --trainer, AddTrainer or an agent's 'trainers' gives");
        if (trainer is not null && !SafeName.IsSafe(trainer.Text))
        {
            fields.Wrong(trainer, "trainer", "a name of 1 to 36 of a-z, 0-9 and dashes; a job cannot give a command");
        }

        return model with
        {
            Trainer = trainer?.Text,
            Settings = fields.Mapping("settings") is { } settings ? JsonOf(settings, fields) : null,
        };
    }

    private static string JsonOf(SpecMapping settings, Fields fields)
    {
        List<SpecEntry> entries = [];
        foreach (var (key, value) in settings.Entries.Where(static entry => !SpecMapping.IsComment(entry.Key.Text)).ToList())
        {
            if (value is SpecScalar scalar)
            {
                // The job's text is sent to the agents, so it gets the typed value too.
                entries.Add(new(key, Typed(scalar)));
                settings.Set(key, entries[^1].Value);
            }
            else
            {
                fields.Wrong(value, $"settings.{key.Text}", "a text, a number, true or false");
            }
        }

        var json = ConfigText.Json(new SpecMapping(settings.Position, entries));
        if (Encoding.UTF8.GetByteCount(json) > MaxSettingsBytes)
        {
            fields.Problems.Add(
                settings,
                $"model: settings have more than {MaxSettingsBytes} bytes as JSON; put large values into the data"
            );
        }

        return json;
    }

    // A value from a command line has no line number, and no quotes that would make it a text.
    private static SpecScalar Typed(SpecScalar scalar) =>
        scalar.IsNull || (scalar.IsQuoted && scalar.Position.Line > 0) ? scalar
        : Literal(scalar) is { } literal ? new(scalar.Position, literal)
        : new(scalar.Position, scalar.Text, isQuoted: true);

    // YAML has more spellings than JSON, such as True and .5. A number with leading zeros, such as 007, stays a text.
    private static string? Literal(SpecScalar scalar) =>
        bool.TryParse(scalar.Text, out var flag) ? (flag ? "true" : "false")
        : !Fields.TryNumber(scalar, out var number) ? null
        : IsJson(scalar.Text) ? scalar.Text.Trim()
        : scalar.Text.Contains('.', StringComparison.Ordinal) ? number.ToString("0.0################e0", CultureInfo.InvariantCulture)
        : null;

    private static bool IsJson(string text)
    {
        try
        {
            return JsonElement.Parse(text).ValueKind == JsonValueKind.Number;
        }
        catch (JsonException)
        {
            return false;
        }
    }
}
