namespace FlameEdge.Tests.Roles;

internal sealed record Wear(int Level);
