namespace FlameEdge.Files;

/// <summary>Windows has refused to change a file for several seconds.</summary>
internal sealed class FileInUseException(Exception refusal)
    : IOException($"{refusal.Message.TrimEnd('.')}. Another program may have the file open.", refusal);
