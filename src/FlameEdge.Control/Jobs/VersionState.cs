using System.Text.Json.Serialization;

namespace FlameEdge.Control.Jobs;

/// <summary>Whether a job uses one of its versions.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<VersionState>))]
public enum VersionState
{
    /// <summary>The newest accepted version. Monitors use it, and a repeating job starts from it.</summary>
    [JsonStringEnumMemberName("current")]
    Current,

    /// <summary>An older version, to which <c>job revert</c> can return.</summary>
    [JsonStringEnumMemberName("accepted")]
    Accepted,

    /// <summary>Agents try it on live data.</summary>
    [JsonStringEnumMemberName("trial")]
    Trial,

    /// <summary>It has not passed its trial, no gateway has voted on it, or it has not learned a class of the current version.</summary>
    [JsonStringEnumMemberName("refused")]
    Refused,

    /// <summary>An operator has taken it back.</summary>
    [JsonStringEnumMemberName("withdrawn")]
    Withdrawn,

    /// <summary>Its run was stopped or has failed. A repeating job goes on from a stopped run, unless a version is newer.</summary>
    [JsonStringEnumMemberName("unfinished")]
    Unfinished,
}
