namespace FlameEdge.Tests.Roles;

internal sealed record Note(string Text);
