namespace FlameEdge.Parameters;

/// <summary>Inverts a symmetric, positive definite matrix through its Cholesky factor.</summary>
internal static class Cholesky
{
    /// <summary>The inverse, row by row. It holds NaN if the matrix is not positive definite.</summary>
    /// <param name="size">Rows and columns.</param>
    /// <param name="matrix">Gives an entry of the lower triangle.</param>
    public static double[] Inverse(int size, Func<int, int, double> matrix)
    {
        var factor = new double[size * size];
        for (var i = 0; i < size; i++)
        {
            for (var j = 0; j <= i; j++)
            {
                var rest = matrix(i, j) - PortableSums.Dot<double>(factor.AsSpan(i * size, j), factor.AsSpan(j * size, j));
                factor[(i * size) + j] = i == j ? Math.Sqrt(rest) : rest / factor[(j * size) + j];
            }
        }

        // Row j of this holds column j of the factor's inverse.
        var columns = new double[size * size];
        for (var j = 0; j < size; j++)
        {
            for (var i = j; i < size; i++)
            {
                var known = PortableSums.Dot<double>(factor.AsSpan(i * size, i), columns.AsSpan(j * size, i));
                columns[(j * size) + i] = ((i == j ? 1 : 0) - known) / factor[(i * size) + i];
            }
        }

        var inverse = new double[size * size];
        for (var at = 0; at < inverse.Length; at++)
        {
            inverse[at] = PortableSums.Dot<double>(columns.AsSpan(at / size * size, size), columns.AsSpan(at % size * size, size));
        }

        return inverse;
    }
}
