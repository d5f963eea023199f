namespace FlameEdge.Mqtt.Access.Files;

/// <summary>Reads the rights file of a broker product, which people may have edited.</summary>
internal interface IRightsFormat
{
    /// <summary>The parts of a file. A user can have several.</summary>
    /// <exception cref="FormatException">The text is not of this format.</exception>
    IReadOnlyList<UserPart> Read(string text);

    /// <summary>A newly written file with the passwords of the former one, and with the parts to keep.</summary>
    string Merge(string fresh, IReadOnlyList<UserPart> former, IReadOnlyList<UserPart> kept);
}
