using FlameEdge.Telemetry.Finding.Describing;
using FlameEdge.Telemetry.Finding.Signals;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Decides by its name and its values whether a field is a measurement.</summary>
internal static class FieldKinds
{
    /// <summary>The reason for leaving out a field that only rises.</summary>
    public const string Counters = "counters";

    /// <summary>The reason for leaving out a field that is an identifier.</summary>
    public const string Ids = "ids";

    /// <summary>The reason for leaving out a field that holds no number.</summary>
    public const string Text = "text";

    /// <summary>The reason why a field with yes and no, or with a few texts, is no measurement.</summary>
    public const string State = "states";

    /// <summary>The reason for leaving out a value that people choose.</summary>
    public const string Settings = "settings";

    /// <summary>The reason for leaving out a timestamp.</summary>
    public const string Times = "times";

    /// <summary>The reason for leaving out a mark of quality.</summary>
    public const string Marks = "quality marks";

    /// <summary>The reason for leaving out a field whose text would be misread.</summary>
    public const string Hex = "hexadecimal; 'decode' can read it";

    /// <summary>The reason for leaving out a text that may hold a changing value.</summary>
    public const string Unread = "changing text that is not read";

    // Five values of a noisy quantity rise in a row once in 120 tries.
    private const int MinRises = 4;

    // A slow part counter rises only once or twice during the survey.
    private const int MinWholeValues = 10;

    // This is more than a search keeps of a topic, so only a file shows a contact without a telling name.
    private const int MinContactValues = 100;

    private static readonly HashSet<string> s_quantities = Words.Set(
        "temp temperature heat humidity hum pressure bar power apower watts voltage volts current amps frequency freq load speed rpm "
            + "flow level vibration vib rms torque force weight co pm voc illuminance lux moisture position factor rate "
            + "percent percentage pct soc"
    );

    private static readonly HashSet<string> s_counters = Words.Set(
        "energy aenergy total count counter parts pieces cycles kwh wh odometer today yesterday"
    );

    private static readonly HashSet<string> s_meters = Words.Set("energy aenergy kwh wh");
    private static readonly HashSet<string> s_radio = Words.Set("linkquality lqi rssi snr wifi rsrp rsrq rx tx dr airtime lora cnt");
    private static readonly HashSet<string> s_events = Words.Set("count counter restarts reboots outages reconnects");
    private static readonly HashSet<string> s_names = Words.Set("order batch recipe operator pid datecode code cid eventno");
    private static readonly HashSet<string> s_lastWords = Words.Set("no nr rev");
    private static readonly string[] s_radioParts = ["txinfo", "rxinfo", "spreading", "linkquality"];
    private static readonly HashSet<string> s_uptime = Words.Set("uptime heap millis boot boots elapsed");
    private static readonly HashSet<string> s_times = Words.Set("t ts time timestamp stamp date datetime epoch at seen updated utc");
    private static readonly HashSet<string> s_moments = Words.Set("received sent created recorded measured captured published arrived");
    private static readonly HashSet<string> s_frames = Words.Set("original frame packet payload bytes buffer");
    private static readonly HashSet<string> s_clocks = Words.Set("ts time timestamp date datetime epoch unixtime");
    private static readonly HashSet<string> s_ids = Words.Set(
        "id uuid eui mac serial version firmware model channel port address addr seq sequence unit quality"
    );

    private static readonly HashSet<string> s_settings = Words.Set(
        "brightness dimmer color colour setpoint target preset calibration sensitivity timeout threshold countdown update config led "
            + "settings mireds comfort eco"
    );

    private static readonly HashSet<string> s_switches = Words.Set(
        "state status online connected available availability lwt power relay switch output light on enabled lock confirmed adr"
    );

    private static readonly HashSet<string> s_contacts = Words.Set(
        "di din contact valve running run open closed active ready busy flag bit"
    );
    private static readonly HashSet<string> s_labels = Words.Set(
        "crc checksum hash token mic key signature message msg text topic url color"
    );

    /// <summary>True if the name has a word such as <c>temperature</c>.</summary>
    public static bool IsQuantity(string name) => Words.Of(name).Exists(s_quantities.Contains);

    /// <summary>True if a field holds dates, or numbers that are times since 1970.</summary>
    /// <remarks>In <c>received</c>, a number of the size of seconds may count bytes.</remarks>
    public static bool IsTime(FieldTrace field) =>
        field.IsDate
        || (field.IsSince1970 && Words.Of(field.Name).Exists(s_times.Contains))
        || (field.IsFineTime && Words.Of(field.Name[(field.Name.LastIndexOf('.') + 1)..]) is [var only] && s_moments.Contains(only));

    /// <summary>The reason why a field is not a measurement; null for a measurement or a counter.</summary>
    /// <param name="isOfBattery">True if the field describes the sender's own battery.</param>
    public static string? WhyNot(FieldTrace field, bool isOfBattery)
    {
        var name = field.Meaning;
        var words = Words.Of(name);

        // In values.id=7, the word id only names the item.
        var last = Words.Of(name[(name.AsSpan().LastIndexOfAny('.', '=', '/') + 1)..]);
        return field switch
        {
            _ when IsTime(field) || (last is [var only] && s_clocks.Contains(only)) => Times,
            _ when IsMark(field, last) => Marks,
            _ when IsState(field, words) => State,
            { IsHex: true } => (field.HasChangingText || field.HasNumbers) && !IsLabel(last) ? Hex : Text,
            { HasNumbers: false } => MayHoldValues(field) && !IsLabel(last) ? Unread : Text,
            _ when !TelemetryChecks.IsName(field.Name) => "no usable name",
            { Samples: > 0 and < PackedSamples.LeastBytes, IsListOfBytes: true } when words.Exists(s_frames.Contains) => "radio",
            // A single channel number is an id, but the array channel1 holds samples.
            { Samples: >= WindowSpec.MinForSpectra } when last is ["channel" or "Channel"] => null,
            _ when words.Exists(s_radio.Contains) && !last.Exists(s_quantities.Contains) => "radio",
            _ when Array.Exists(s_radioParts, part => field.Name.Contains(part, StringComparison.OrdinalIgnoreCase)) => "radio",
            _ when isOfBattery => "battery",
            _ when words.Exists(s_uptime.Contains) || EndsWith(field, "uptime", "heap") => "uptime",
            _ when IsId(field, last) && !words.Contains("air", StringComparer.OrdinalIgnoreCase) => Ids,
            _ when words.Exists(s_settings.Contains) || (field.IsYesNo && last.Exists(s_switches.Contains)) => Settings,
            _ when field.IsYesNo || IsContact(field, last) || IsCode(field, last) => State,
            _ => null,
        };
    }

    /// <summary>True if a field only rises, judged by all devices that send it.</summary>
    /// <remarks>A measurement may also rise during the whole survey, such as the temperature of a machine after its start.</remarks>
    public static bool IsCounter(string name, IReadOnlyList<FieldTrace> devices)
    {
        if (devices.Max(static field => field.Description?.Role) is (FieldRole.Counter or FieldRole.Measurement) and var role)
        {
            return role == FieldRole.Counter;
        }

        name = devices is [var first, ..] ? first.Meaning : name;
        var countsEvents = Words.Of(name) is [.., var last] && s_events.Contains(last) && devices.All(static field => field.IsWhole);
        var isMeasured = IsQuantity(name[(name.LastIndexOf('.') + 1)..]) || name.Contains('%', StringComparison.Ordinal);
        if ((isMeasured && !countsEvents) || devices.Any(static field => field.Falls > 0 || field.IsYesNo))
        {
            return false;
        }

        return countsEvents
            || Words.Of(name).Exists(s_counters.Contains)
            || (
                !IsQuantity(name)
                && devices.Any(static field =>
                    field.MostRises >= MinRises || field is { IsWhole: true, Rises: > 0, Count: >= MinWholeValues }
                )
            );
    }

    /// <summary>True if a further field of a watched sender is surely no counter, which may stand still or start anew.</summary>
    public static bool IsLaterMeasurement(FieldTrace field) =>
        Words.Of(field.Name) is [.., var last] && !s_counters.Contains(last) && (field.Falls > 1 || IsQuantity(field.Name));

    /// <summary>True if a counter measures a quantity, as an energy meter does. Other counters count messages or parts.</summary>
    public static bool IsMeter(string name, IReadOnlyList<FieldTrace> devices) =>
        Words.Of(name).Exists(s_meters.Contains) || devices.Any(static field => !field.IsWhole);

    /// <summary>The reason that follows from a field's description; <paramref name="guess"/> if that leaves it open.</summary>
    public static string? Declared(FieldTrace field, string? guess) =>
        field.Description?.Role switch
        {
            _ when !TelemetryChecks.IsName(field.Name) || guess == Hex => guess,
            FieldRole.State when field.Samples == 0 => State,
            FieldRole.Setting => Settings,
            FieldRole.Diagnostic => "diagnostic",
            FieldRole.Measurement or FieldRole.Counter when field is { HasNumbers: true, IsYesNo: false } => null,
            _ => guess,
        };

    private static bool IsMark(FieldTrace field, List<string> last) =>
        string.Concat(last).ToLowerInvariant() is var key
        && (key is "qc" or "dataintegrity" || (QualityMarks.IsKeyOfCodes(key) && field.HasQualityCodes));

    private static bool IsLabel(List<string> last) =>
        last.Exists(word => s_labels.Contains(word) || s_ids.Contains(word) || s_times.Contains(word));

    private static bool MayHoldValues(FieldTrace field) =>
        field.Texts.Count > 1
        && field.Texts.All(static text => 2 * text.Count(char.IsAsciiDigit) >= text.Count(char.IsLetter) && text.Any(char.IsAsciiDigit));

    // A quantity may be 0 or 1 for a while. A contact has a telling name, or has switched many times and shown nothing else.
    private static bool IsContact(FieldTrace field, List<string> last) =>
        field is { IsZeroOrOne: true, Samples: 0 }
        && !IsQuantity(field.Meaning)
        && (
            last.Exists(s_contacts.Contains)
            || (last.Exists(s_switches.Contains) && field.Name != "state")
            || field is { Count: >= MinContactValues, Rises: > 0, Falls: > 0 }
        );

    // Home Assistant calls every measurement "state".
    private static bool IsCode(FieldTrace field, List<string> last) =>
        field is { IsWhole: true, Samples: 0, Name: not "state" }
        && (StateNames.IsCondition(field.Meaning) || (last is [_, .., var end] && end.Equals("code", StringComparison.OrdinalIgnoreCase)));

    // NO is a gas, but ORDER_NO and orderNo are numbers.
    private static bool IsId(FieldTrace field, List<string> last) =>
        last switch
        {
            _ when EndsWith(field, "version", "firmware") => true,
            _ when !field.IsWhole => false,
            [.., var before, "NO"] => !before.Any(char.IsLower) && EndsWith(field, "NO"),
            [_, .., var end] when s_lastWords.Contains(end) => EndsWith(field, end),
            [.., var end] => (s_ids.Contains(end) && EndsWith(field, end))
                || s_names.Contains(string.Concat(last))
                || EndsWith(field, "number", "instance"),
            _ => false,
        };

    private static bool EndsWith(FieldTrace field, params string[] ends) =>
        Array.Exists(ends, end => field.Meaning.EndsWith(end, StringComparison.OrdinalIgnoreCase));

    private static bool IsState(FieldTrace field, List<string> words) =>
        TelemetryChecks.IsName(field.Name)
        && !words.Exists(word => s_settings.Contains(word) || s_radio.Contains(word))
        && (
            StateNames.HasStateTexts(field)
            || (field.IsZeroOrOne && words is [.., var last] && StateNames.IsEvent(last))
            || StateNames.RuleOf(field) is not null
        );
}
